import AppCore
import Dispatch
import Foundation
import LanguageModels
import TextAnalysis

/// Trains classifiers on first use, and caches them by their examples.
package enum IntentModels {
    private static let trained = ExpiringCache<Int, TextClassifier>(lifetime: 86_400, capacity: 100)
    /// Embeddings by model and sentence, so that an edit fetches only the new ones.
    private static let embeddings = ExpiringCache<String, [Float]>(lifetime: 86_400, capacity: 25_000)
    /// A provider that failed is left alone for this long.
    private static let failed = ExpiringCache<Int, Bool>(lifetime: 30, capacity: 100)
    private static let work = SharedWork<Int, TextClassifier>()
    /// Training takes up to seconds, and must not hold a thread that serves requests.
    private static let queue = DispatchQueue(label: "training", qos: .utility)
    private static let embeddingSeconds = 300

    package static func train(_ examples: [TextClassifier.Example], validatesAll: Bool = false) async -> TextClassifier {
        await withCheckedContinuation { continuation in
            queue.async { continuation.resume(returning: TextClassifier(examples, validatesAll: validatesAll)) }
        }
    }

    /// Returns all intents, the likeliest first. Embeddings are used once their classifier is trained.
    static func guesses(for text: String, bot: Bot, model: ModelClient?, _ services: Services) async throws -> [TextClassifier.Guess] {
        let examples = bot.examples
        var hasher = Hasher()
        for example in examples { hasher.combine([example.text, example.label]) }
        let key = hasher.finalize()
        if let model, let space = model.provider.embeddingSpace {
            let denseKey = key ^ space.hashValue
            if let classifier = trained.value(for: denseKey, now: services.now) {
                if let vector = try? await model.embed([text]).first { return classifier.guesses(for: text, embedding: vector) }
            } else if failed.value(for: denseKey, now: services.now) == nil {
                work.task(for: denseKey) {
                    failed.set(true, for: denseKey, now: services.now)
                    let classifier = await train(try await embedded(examples, by: model.provider, seconds: embeddingSeconds, services))
                    trained.set(classifier, for: denseKey, now: services.now)
                    return classifier
                }
            }
        }
        return try await trained.value(for: key, now: services.now) { try await work.value(for: key) { await train(examples) } }
            .guesses(for: text)
    }

    static func embedded(
        _ examples: [TextClassifier.Example], by provider: ModelProvider, seconds: Int, _ services: Services
    ) async throws -> [TextClassifier.Example] {
        func key(_ text: String) -> String { "\(provider.embeddingSpace ?? "") \(text)" }
        var examples = examples
        for index in examples.indices { examples[index].embedding = embeddings.value(for: key(examples[index].text), now: services.now) }
        let missing = examples.indices.filter { examples[$0].embedding == nil }
        let vectors = try await ModelClient(provider, services, seconds: seconds).embed(missing.map { examples[$0].text })
        for (index, vector) in zip(missing, vectors) {
            examples[index].embedding = vector
            embeddings.set(vector, for: key(examples[index].text), now: services.now)
        }
        return examples
    }
}

extension Bot {
    /// The bot's own sentences, then the background sentences.
    var examples: [TextClassifier.Example] {
        let own: [TextClassifier.Example] =
            intents.flatMap { intent in intent.examples.map { .init($0, label: intent.id) } } + noneExamples.map { .init($0, label: nil) }
        return own + TextClassifier.Example.background
    }
}
