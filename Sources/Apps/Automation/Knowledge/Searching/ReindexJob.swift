import AppCore

/// Rewrites the entries that an earlier release has stored. Until then, they are searched with the terms that they have.
enum ReindexJob {
    static let name = "knowledge.reindex"
    private static let batchSize = 50
    /// A run takes no further article once it has this many bytes of text, so that it ends within its time limit.
    private static let textLimit = 200_000

    static func kind(_ services: Services) -> JobKind {
        JobKind(name, .atLeastOnce(attempts: 20)) { try await run($0.key, services) }
    }

    private static func run(_ base: String, _ services: Services) async throws -> JobKind.Outcome {
        let entries = try await ArticleCatalogue(base: base, services: services).outdatedEntries(limit: batchSize)
        guard !entries.isEmpty else { return .done }
        var size = 0
        let batch = entries.prefix { entry in
            defer { size += entry.text.utf8.count }
            return size < textLimit
        }
        try await services.database.transaction { transaction in
            try await ArticleStore(base, services, in: transaction).reindex(Array(batch))
        }
        return .again(at: services.now)
    }
}
