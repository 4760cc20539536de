import AppCore
import Database
import FileStorage

/// Keeps the terms of each document's name, tags and current text.
struct DocumentIndex: Sendable {
    private struct Source: Decodable {
        let name: String
        let tags: [String]
        let version: Int
        let file: String
    }

    private static let jobName = "workspaces.index"

    let services: Services

    var job: JobKind {
        JobKind(Self.jobName, .atLeastOnce(attempts: 12), ownSlots: 1, timeLimit: 300) { job in
            try await index(job.key)
            return .done
        }
    }

    func schedule(_ document: String, in transaction: Transaction) async throws {
        try await services.jobs.schedule(Self.jobName, key: document, at: services.now, in: transaction)
    }

    /// The former text goes at once, because viewers may not read an earlier version.
    func replaceText(of document: String, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM workspace_texts WHERE document = \(document)")
        try await schedule(document, in: transaction)
    }

    func index(_ id: String) async throws {
        let rows = try await services.database.query(
            """
            SELECT name, to_json(tags) AS tags, version, file
            FROM workspace_documents JOIN workspace_versions ON document = id AND number = version WHERE id = \(id)
            """)
        guard let source = try rows.first?.decode(Source.self) else { return }
        guard let content = try await services.files.get(source.file) else {
            throw Problem.notFound("file \(source.file) of the document \(id)")
        }
        let masksCards = try await services.cardMask().isEnabled
        let (text, lines, terms) = try await FileWork.documents.run {
            let text = try IndexedText.read(content, named: DocumentName(stored: source.name), masksCards: masksCards)
            let terms = Set(([source.name] + source.tags + text.passages).flatMap(IndexedText.terms))
            return (text, text.passages.map(IndexedText.line), Array(terms))
        }
        _ = try await services.database.transaction { transaction in
            try await transaction.query(
                """
                INSERT INTO workspace_texts (document, state, problem, passages, lines, terms)
                SELECT id, \(text.state), \(text.problem), \(text.passages)::text[], \(lines)::text[], \(terms)::text[]
                FROM workspace_documents WHERE id = \(id) AND version = \(source.version) FOR SHARE
                ON CONFLICT (document) DO UPDATE SET terms = excluded.terms
                """, timeout: .seconds(60))
        }
    }
}
