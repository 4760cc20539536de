import AppCore
import Database
import Foundation
import TextAnalysis

/// The search indexes of this process, one for each knowledge base, language and embedding model.
enum IndexCache {
    private struct Head: Decodable {
        let epoch: String
        let revision: Int
    }

    private struct Change: Decodable {
        let id: String
        /// Nil if the article does not belong in the index.
        let terms: String?
        let embeddings: String?
    }

    private static let indexes = ExpiringCache<String, (revision: Int, index: SearchIndex)>(
        lifetime: 86_400, capacity: 200)
    private static let loads = SharedWork<String, SearchIndex>()

    /// Returns the index with every change that was committed before the call.
    static func index(
        of base: String, language: String, space: String?, _ services: Services
    ) async throws -> SearchIndex {
        let rows = try await services.database.query("SELECT * FROM knowledge_revisions WHERE base = \(base)")
        guard let head = try rows.first?.decode(Head.self) else { return SearchIndex() }
        let key = "\(head.epoch) \(language) \(space ?? "")"
        let cached = indexes.value(for: key, now: services.now)
        if let cached, cached.revision >= head.revision { return cached.index }
        return try await loads.value(for: "\(key) \(head.revision)") {
            var index = cached?.index ?? SearchIndex()
            let changes = try await services.database.query(
                """
                SELECT id, CASE language WHEN \(language) THEN terms END AS terms,
                    CASE WHEN language = \(language) AND embedding_space = \(space) THEN embeddings END AS embeddings
                FROM knowledge_entries WHERE base = \(base) AND revision > \(cached?.revision ?? 0) ORDER BY id
                """)
            for change in try changes.decode(Change.self) {
                if let document = document(change) {
                    index.insert(document)
                } else {
                    index.remove(change.id)
                }
            }
            indexes.set((head.revision, index), for: key, now: services.now)
            return index
        }
    }

    private static func document(_ change: Change) -> SearchIndex.Document? {
        guard let terms = change.terms else { return nil }
        let lines: [Set<String>] = terms.utf8.split(separator: 10, omittingEmptySubsequences: false).map { line in
            Set(line.split(separator: 32).map { String(decoding: $0, as: UTF8.self) })
        }
        let embeddings: [Embedding] = (change.embeddings ?? "").utf8.split(separator: 32).compactMap {
            Data(base64Encoded: Data($0)).map { Embedding(bytes: Array($0)) }
        }
        return SearchIndex.Document(
            id: change.id, headings: lines.dropLast(), body: lines.last ?? [], embeddings: embeddings)
    }
}
