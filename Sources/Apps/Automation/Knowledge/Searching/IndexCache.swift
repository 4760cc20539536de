import AppCore
import Database
import Foundation
import TextAnalysis

/// The search indexes of this process, one for each knowledge base, language and embedding model.
enum IndexCache {
    private static let indexes = ExpiringCache<String, (revision: Int, index: SearchIndex)>(
        lifetime: 86_400, capacity: 200)
    private static let loads = SharedWork<String, SearchIndex>()

    /// Returns the index with every change that was committed before the call.
    static func index(
        of base: String, language: String, space: String?, _ services: Services
    ) async throws -> SearchIndex {
        let rows = try await services.database.query("SELECT * FROM knowledge_revisions WHERE base = \(base)")
        guard let row = rows.first else { return SearchIndex() }
        let (epoch, revision): (String, Int) = (try row.get("epoch"), try row.get("revision"))
        let key = "\(epoch) \(language) \(space ?? "")"
        let cached = indexes.value(for: key, now: services.now)
        if let cached, cached.revision >= revision { return cached.index }
        return try await loads.value(for: "\(key) \(revision)") {
            var index = cached?.index ?? SearchIndex()
            let changes = try await services.database.query(
                """
                SELECT id, CASE language WHEN \(language) THEN terms END AS terms,
                    CASE WHEN language = \(language) AND embedding_space = \(space) THEN embeddings END AS embeddings
                FROM knowledge_entries WHERE base = \(base) AND revision > \(cached?.revision ?? 0) ORDER BY id
                """)
            for change in changes {
                if let document = try document(change) {
                    index.insert(document)
                } else {
                    index.remove(try change.get("id"))
                }
            }
            indexes.set((revision, index), for: key, now: services.now)
            return index
        }
    }

    private static func document(_ row: Row) throws -> SearchIndex.Document? {
        guard let terms: String = try row.optional("terms") else { return nil }
        let lines: [Set<String>] = terms.utf8.split(separator: 10, omittingEmptySubsequences: false).map { line in
            Set(line.split(separator: 32).map { String(decoding: $0, as: UTF8.self) })
        }
        let embeddings: [Embedding] = (try row.optional("embeddings") ?? "").utf8.split(separator: 32).compactMap {
            Data(base64Encoded: Data($0)).map { Embedding(bytes: Array($0)) }
        }
        return SearchIndex.Document(
            id: try row.get("id"), headings: lines.dropLast(), body: lines.last ?? [], embeddings: embeddings)
    }
}
