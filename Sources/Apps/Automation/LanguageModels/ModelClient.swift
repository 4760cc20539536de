import Alerts
import AppCore
import Foundation
import JSONDocuments
import TextAnalysis

/// Calls a provider's models. All calls of one client share one deadline, and texts are masked before they are sent.
///
/// Its methods throw ``ModelFailure``, and record each outcome in the model's health. Do not call them in a transaction.
package struct ModelClient: Sendable {
    private static let batchSize = 64
    private static let dimensionLimit = 4_096
    private static let embeddedLength = 2_000
    private static let leastEmbeddedLength = 100
    static let textResponseLimit = 1 << 20
    /// By URL and model. It expires, because a provider can put another model behind a name.
    private static let dialects = ExpiringCache<String, ChatDialect>(lifetime: 86_400, capacity: 1_000)
    private static let transcriptionDialects = ExpiringCache<String, TranscriptionDialect>(
        lifetime: 86_400, capacity: 1_000)

    let connection: ModelConnection
    private var services: Services?
    /// A test passes a block, ends it if it succeeds, and raises no alert.
    var isTest = false

    package var provider: ModelProvider { connection.provider }
    package var deadline: ContinuousClock.Instant { connection.deadline }

    /// A client for a command, which has no health to record.
    package init(_ provider: ModelProvider, outbound: OutboundClient, seconds: Int) {
        connection = ModelConnection(provider: provider, outbound: outbound, deadline: .now + .seconds(seconds))
    }

    /// - Parameters:
    ///   - seconds: replaces the provider's timeout, for work that no person waits for.
    ///   - limit: the deadline of the larger request.
    package init(
        _ provider: ModelProvider, _ services: Services, seconds: Int? = nil,
        notAfter limit: ContinuousClock.Instant? = nil
    ) {
        let own = ContinuousClock.now + .seconds(seconds ?? provider.timeoutSeconds)
        connection = ModelConnection(provider: provider, outbound: services.outbound, deadline: min(own, limit ?? own))
        self.services = services
    }

    /// Returns the model's whole answer, which is not empty.
    /// - Parameters:
    ///   - rules: the system message, which must contain no text from customers or articles.
    ///   - input: the user message.
    package func complete(rules: String, input: String, tokens: Int) async throws -> String {
        try await using(.chat) { try await chat(with: $0, rules: rules, input: input, tokens: tokens) }
    }

    /// Returns the JSON object in the model's answer, which may have a code fence or other text around it.
    package func object(rules: String, input: String, tokens: Int) async throws -> JSONValue {
        try await using(.chat) { model in
            let text = try await chat(with: model, rules: rules, input: input, tokens: tokens)
            guard let start = text.firstIndex(of: "{"), let end = text.lastIndex(of: "}"), start < end,
                let object = try? JSONParser.parse(Self.escapingLineEnds(in: text[start...end]))
            else { throw ModelFailure(.item, "The model's answer is not a JSON object.") }
            return object
        }
    }

    /// Models often leave the line ends in a JSON string of several paragraphs unescaped.
    private static func escapingLineEnds(in json: Substring) -> [UInt8] {
        var bytes: [UInt8] = []
        var isInString = false
        var isEscaped = false
        for byte in json.utf8 where byte != UInt8(ascii: "\r") {
            if isInString, byte == UInt8(ascii: "\n") { bytes += #"\n"#.utf8 } else { bytes.append(byte) }
            if byte == UInt8(ascii: "\""), !isEscaped { isInString.toggle() }
            isEscaped = byte == UInt8(ascii: "\\") && !isEscaped
        }
        return bytes
    }

    /// Returns a vector of length one for each text.
    ///
    /// Providers limit the texts of a request and the tokens of a text. A refused batch is halved. If a single text is
    /// refused, that text and the later ones are cut to half its length.
    package func embed(_ texts: [String]) async throws -> [[Float]] {
        guard !texts.isEmpty else { return [] }
        return try await using(.embedding) { model in
            var vectors: [[Float]] = []
            var size = Self.batchSize
            var length = Self.embeddedLength
            while vectors.count < texts.count {
                let batch: [String] = texts[vectors.count...].prefix(size).map {
                    let text = Words.cleaned(Masking.masked($0), limit: length)
                    return text.isEmpty ? "." : text
                }
                do {
                    for item in try await embeddings(of: batch, by: model) {
                        vectors.append(try Self.vector(in: item, like: vectors.first))
                    }
                } catch let failure as ModelFailure where failure.mayBeTooLarge && connection.hasTime {
                    size = batch.count > 1 ? batch.count / 2 : Self.batchSize
                    if batch.count == 1 { length = min(length, batch[0].unicodeScalars.count) / 2 }
                    guard length >= Self.leastEmbeddedLength else { throw failure }
                }
            }
            return vectors
        }
    }

    /// Returns the text of the speech in a WAV file. Audio cannot be masked.
    /// - Parameters:
    ///   - language: an ISO 639-1 code.
    ///   - expected: words that the speaker is likely to use.
    ///   - limit: the most characters of the text.
    package func transcribe(
        wav: [UInt8], language: String, expected: [String] = [], limit: Int = 2_000
    ) async throws -> String {
        try await using(.transcription) { model in
            let key = "\(provider.url) \(model)"
            let known = Self.transcriptionDialects.value(for: key, now: Date()) ?? TranscriptionDialect(model: model)
            var dialect = known
            while true {
                do {
                    let fields = dialect.fields(model: model, language: language, expected: expected)
                    let response = try await transcription(of: wav, fields, hiding: expected.joined(separator: ", "))
                    let next = dialect.learning(from: response)
                    if next != known { Self.transcriptionDialects.set(next, for: key, now: Date()) }
                    return Words.cleaned(response["text"]?.text ?? "", limit: limit)
                } catch let failure as ModelFailure {
                    guard let next = dialect.adapted(to: failure, language: language) else { throw failure }
                    dialect = next
                }
            }
        }
    }

    /// Returns a WAV file of the text.
    package func speak(_ text: String, voice: String) async throws -> [UInt8] {
        try await using(.speech) { model in
            let body: JSONValue = [
                "model": .text(model), "input": .text(Masking.masked(text)), "voice": .text(voice),
                "response_format": "wav",
            ]
            return try await connection.post(
                "audio/speech", body.encoded, type: "application/json", limit: 16 << 20, hiding: text
            ) { $0.starts(with: "RIFF".utf8) ? $0 : nil }
        }
    }

    func chat(with model: String, rules: String, input: String, tokens: Int) async throws -> String {
        let key = "\(provider.url) \(model)"
        let known = Self.dialects.value(for: key, now: Date()) ?? ChatDialect()
        let masked = Masking.masked(input)
        var dialect = known
        while true {
            let response: JSONValue
            do {
                response = try await connection.post(
                    "chat/completions", dialect.request(model: model, rules: rules, input: masked, tokens: tokens),
                    limit: Self.textResponseLimit, hiding: masked)
            } catch let failure as ModelFailure {
                guard connection.hasTime, let next = failure.objection.flatMap(dialect.adapted) else { throw failure }
                dialect = next
                continue
            }
            try PromptSize(rules + " " + masked).requireRead(by: response)
            let reply = ChatReply(response, tokens: tokens)
            let next = reply.showsReasoning ? dialect.reasoning : dialect
            if next != known { Self.dialects.set(next, for: key, now: Date()) }
            switch reply.answer {
            case .success(let text): return text
            case .failure(.cutOff) where next != dialect && connection.hasTime: dialect = next
            case .failure(let defect): throw ModelFailure(.item, defect.description)
            }
        }
    }

    private func transcription(
        of wav: [UInt8], _ fields: [(String, String)], hiding data: String
    ) async throws -> JSONValue {
        let form = FormEncoding.multipart(fields, file: wav, as: "file", name: "speech.wav", type: "audio/wav")
        return try await connection.post(
            "audio/transcriptions", form.bytes, type: form.type, limit: Self.textResponseLimit, hiding: data
        ) { bytes in (try? JSONParser.parse(bytes)).flatMap { $0["text"]?.text == nil ? nil : $0 } }
    }

    /// Returns the response's items, in the order of the texts.
    private func embeddings(of texts: [String], by model: String) async throws -> [JSONValue] {
        let body: JSONValue = ["model": .text(model), "input": .list(texts.map(JSONValue.text))]
        let items = try await connection.post("embeddings", body, limit: 16 << 20, hiding: texts.joined())
            .items(at: "data")
        guard items.count == texts.count else {
            throw ModelFailure(.item, "The response has the wrong number of embeddings.")
        }
        return items.sorted { $0.int(at: "index") ?? 0 < $1.int(at: "index") ?? 0 }
    }

    private static func vector(in item: JSONValue, like other: [Float]?) throws -> [Float] {
        let vector: [Float] = item.items(at: "embedding").map { Float($0.number ?? .nan) }
        let length = vector.reduce(0) { $0 + $1 * $1 }.squareRoot()
        guard length.isNormal, vector.count <= dimensionLimit, vector.count == (other ?? vector).count else {
            throw ModelFailure(.item, "An embedding is not a list of up to \(dimensionLimit) numbers like the others.")
        }
        return vector.map { $0 / length }
    }

    /// Runs the work with the model's name unless its account is blocked. Calls go on without PostgreSQL, so the health
    /// is optional.
    func using<Value>(_ use: ModelProvider.Use, _ work: (String) async throws -> Value) async throws -> Value {
        guard let model = provider.model(for: use) else {
            throw ModelFailure(.item, "The provider has no \(use) model.")
        }
        guard connection.hasTime else { throw ModelFailure(.passing, "The provider's time limit has passed.") }
        guard let services else { return try await work(model) }
        let health = services.database.isAway ? nil : provider.health(of: use, services)
        if !isTest, let fault = try? await health?.admit() { throw ModelFailure(.account, fault.explanation) }
        let began = services.now
        do {
            let value = try await work(model)
            _ = try? await health?.didSucceed(startedAt: began)
            return value
        } catch let failure as ModelFailure where !isTest && !Task.isCancelled {
            services.failures.report("a model gave no usable response", failure, ["provider": "\(provider.name)"])
            _ = try? await health?.didFail(failure.failureClass, failure.description)
            throw failure
        }
    }
}
