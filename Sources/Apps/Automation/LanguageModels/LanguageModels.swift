import AppCore
import Foundation
import PhoneAudio

/// The providers of language and speech models.
package enum LanguageModels: Feature {
    private struct ModelProviderTest: APIModel {
        struct ModelTest: APIModel {
            let milliseconds: Int
            let error: String?
        }

        static let rules = [
            "longPrompt": FieldRule(note: "The chat model with a prompt of the greatest length, if a short one works.")
        ]

        var chat: ModelTest?
        var longPrompt: ModelTest?
        var embeddings: ModelTest?
        var rerank: ModelTest?
        var transcription: ModelTest?
        var speech: ModelTest?
        var sentiment: ModelTest?
    }

    package static let name = "languageModels"
    package static let permissions = [Permission.readProviders, .manageProviders]
    package static let migrations: [String] = []

    private static let longPromptSeconds = 20

    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }

    package static func install(in registry: inout Registry, _ services: Services) {
        let providers = ConfigurationStore<ModelProvider>(services)
        registry.add(providers)
        registry.routes.append(
            Route(
                .post, "/model-providers/{id}/test", "Send a request to each of a provider's models",
                access: .permission(.manageProviders)
            ) { call, user in
                try await test(providers.document(call["id"], for: user), services)
            })
    }

    private static func test(_ provider: ModelProvider, _ services: Services) async -> ModelProviderTest {
        func time(
            seconds: Int? = nil, _ request: (ModelClient) async throws -> Void
        ) async -> ModelProviderTest.ModelTest {
            let began = ContinuousClock.now
            var failure: String?
            var client = ModelClient(provider, services, seconds: seconds)
            client.isTest = true
            do { try await request(client) } catch { failure = "\(error)" }
            return .init(milliseconds: Int((.now - began) / .milliseconds(1)), error: failure)
        }
        var result = ModelProviderTest()
        if provider.chatModel != nil {
            let rules = "Reply with one word."
            result.chat = await time { _ = try await $0.complete(rules: rules, input: "Hello", tokens: 200) }
            // A second request would exceed a limit of one a minute.
            if result.chat?.error == nil, provider.requestsPerMinute != 1 {
                let sentence = "The parcel left our store on Monday and has not arrived yet. "
                let text = String(repeating: sentence, count: SummaryWriter.transcriptLength / sentence.count)
                result.longPrompt = await time(seconds: longPromptSeconds) {
                    _ = try await $0.complete(rules: rules, input: "\(text)\n\n\(rules)", tokens: 200)
                }
            }
        }
        if provider.embeddingModel != nil { result.embeddings = await time { _ = try await $0.embed(["Hello"]) } }
        if provider.rerankModel != nil { result.rerank = await time { _ = try await $0.rerank(["Hello"], for: "Hi") } }
        if provider.transcriptionModel != nil {
            let silence = WAV.file(of: [Int16](repeating: 0, count: WAV.rate))
            result.transcription = await time { _ = try await $0.transcribe(wav: silence, language: "en") }
        }
        if provider.speechModel != nil {
            result.speech = await time { _ = try await $0.speak("Hello", voice: provider.firstVoice) }
        }
        if provider.model(for: .sentiment) != nil {
            result.sentiment = await time { _ = try await $0.sentiments(of: [SentimentInput("Thank you")])[0].get() }
        }
        return result
    }
}

extension Permission {
    static let readProviders = Permission(
        "modelProviders.read", roles: [.admin, .rulesAuthor, .supervisor], extraRoles: [.qualityAdmin])
    static let manageProviders = Permission("modelProviders.manage", roles: [.admin])
}
