import AppCore
import JSONDocuments
import Localization

/// A server with the OpenAI-compatible interface for chat completions, embeddings, transcription or speech.
package struct ModelProvider: ConfigurationKind {
    struct LanguageVoice: APIModel {
        static let rules = [
            "language": FieldRule(.text(2...35), note: "Such as de or pt-BR."), "voice": FieldRule(.text(1...200)),
        ]

        let language: String
        let voice: String
    }

    package static let info = KindInfo(
        path: "model-providers", title: "Model providers", singular: "model provider",
        description: "Optional language and speech models for bots, knowledge, copilots and calls.",
        read: .readProviders,
        write: .manageProviders)
    package static let refusesDeletionInUse = true
    private static let defaultConnections = 64
    private static let defaultVoice = "alloy"
    /// Local servers take any word as a key, and hiding a short one would damage their explanations.
    private static let shortestHiddenKey = 8
    /// The starts of the names of OpenAI's speech models: shut down on 6 January 2027, or only for its Realtime API.
    private static let unusableOpenAISpeech = ["tts-1", "gpt-4o-mini-tts", "gpt-realtime"]
    package static let rules = [
        "name": FieldRule(.text(1...200)),
        "url": FieldRule(
            .text(1...2_000), title: "URL", note: "The interface's base, such as http://127.0.0.1:8095/v1."),
        "apiKey": FieldRule(.text(1...4_000), title: "API key", note: "Sent as a bearer token.", isSecret: true),
        "chatModel": FieldRule(.text(1...200), note: "Writes answers and summaries."),
        "embeddingModel": FieldRule(.text(1...200), note: "Improves search and the recognition of intents."),
        "rerankModel": FieldRule(.text(1...200), note: "Rereads the best articles of a search, through /rerank."),
        "transcriptionModel": FieldRule(.text(1...200), note: "Turns callers' speech into text."),
        "speechModel": FieldRule(
            .text(1...200),
            note: "Speaks the prompts of calls, through /audio/speech. OpenAI has no such model any more."),
        "voice": FieldRule(.text(1...200), note: "The speech model's voice. Default: alloy."),
        "voices": FieldRule(
            title: "Language voices",
            note: "Other languages use the voice above or, if that is empty, the built-in voice.", count: 0...50,
            unique: "language"),
        "sentimentModel": FieldRule(
            .text(1...200), note: "A text classifier at /predict. Scores social posts and conversations."),
        "scoresSentiment": FieldRule(
            title: "Chat model scores sentiment", note: "Without a sentiment model. It costs a request for each text."),
        "timeoutSeconds": FieldRule(
            .integer(1...10), title: "Timeout (seconds)",
            note: "For all requests about one message. After it, Tandem works without the model.", standard: 5),
        "requestsPerMinute": FieldRule(
            .integer(1...1_000_000), title: "Requests a minute", note: "For each instance. Default: no limit."),
        "concurrentRequests": FieldRule(.integer(1...200), note: "For each instance. Default: \(defaultConnections)."),
        "division": FieldRule(.identifier, note: "Only this division can use it. Without one, all can."),
    ]

    let name: String
    let url: String
    let apiKey: String?
    package let chatModel: String?
    let embeddingModel: String?
    package let rerankModel: String?
    package let transcriptionModel: String?
    let speechModel: String?
    let voice: String?
    private(set) var voices: [LanguageVoice]?
    private(set) var sentimentModel: String?
    private(set) var scoresSentiment: Bool?
    let timeoutSeconds: Int
    let requestsPerMinute: Int?
    let concurrentRequests: Int?
    package let division: String?

    package init(url: String, embeddingModel: String) {
        name = url
        self.url = url
        self.embeddingModel = embeddingModel
        timeoutSeconds = 0
        apiKey = nil
        chatModel = nil
        rerankModel = nil
        transcriptionModel = nil
        speechModel = nil
        voice = nil
        requestsPerMinute = nil
        concurrentRequests = nil
        division = nil
    }

    package var secretDestination: [String] { [OutboundClient.origin(of: url)] }

    /// Names the model whose embeddings can be compared with each other; nil without one.
    package var embeddingSpace: String? { embeddingModel.map { "\($0) \(url)" } }

    /// The voice of the provider's test.
    var firstVoice: String { voice ?? voices?.first?.voice ?? Self.defaultVoice }

    /// Returns nil if the provider does not speak the language.
    package func voice(for language: LanguageTag) -> String? {
        guard speechModel != nil else { return nil }
        guard let voices, !voices.isEmpty else { return firstVoice }
        guard let best = language.best(among: voices.compactMap { LanguageTag($0.language) }) else { return voice }
        return voices.first { LanguageTag($0.language) == best }?.voice
    }

    /// Names a voice in caches.
    package func speaker(_ voice: String) -> String { "\(speechModel ?? "") \(voice) \(url)" }

    var connectionLimit: Int { concurrentRequests ?? Self.defaultConnections }

    /// Puts a path before the URL's query, in which Azure takes an `api-version`.
    func url(of path: String) -> String {
        let base = url.prefix { $0 != "?" }
        return "\(base)\(base.hasSuffix("/") ? "" : "/")\(path)\(url[base.endIndex...])"
    }

    func hidingKey(in text: String) -> String {
        guard let apiKey, apiKey.count >= Self.shortestHiddenKey else { return text }
        return text.replacing(apiKey, with: "••••")
    }

    package var speechProblem: FieldProblem? {
        guard let speechModel, Self.unusableOpenAISpeech.contains(where: speechModel.hasPrefix),
            OutboundClient.origin(of: url).contains(#/[/.]api\.openai\.com(?::443)?$/#)
        else { return nil }
        return FieldProblem(
            "/speechModel",
            "cannot be used, because OpenAI has shut down the models of /audio/speech; "
                + "add a second provider for speech, such as Tandem's model server")
    }

    package func problems(checkedWith services: Services) -> [FieldProblem] {
        var problems = services.outbound.policy.problem(ofURL: url).map { [FieldProblem("/url", $0)] } ?? []
        let models = [chatModel, embeddingModel, rerankModel, transcriptionModel, speechModel, sentimentModel]
        if models.allSatisfy({ $0 == nil }) {
            problems.append(
                FieldProblem("/chatModel", "is required without another kind of model"))
        }
        for (index, entry) in (voices ?? []).enumerated() where LanguageTag(entry.language) == nil {
            problems.append(FieldProblem("/voices/\(index)/language", "must be a language tag such as de or pt-BR"))
        }
        if let speechProblem { problems.append(speechProblem) }
        if scoresSentiment == true, chatModel == nil, sentimentModel == nil {
            problems.append(FieldProblem("/scoresSentiment", "needs a chat model"))
        }
        if apiKey?.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) == false {
            problems.append(FieldProblem("/apiKey", "must be ASCII, without spaces or line breaks"))
        }
        return problems
    }
}
