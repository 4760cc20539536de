import AppCore
import Database
import JSONDocuments

/// A flow with its draft and its latest version.
struct StoredFlow: Sendable {
    let summary: FlowSummary
    let draft: JSONValue
    let published: JSONValue?
    let hasUnpublishedChanges: Bool

    var tag: String { "\"\(summary.revision)\"" }

    /// Returns nil if there is no such flow, in any division.
    static func read(_ id: String, in database: some SQLExecutor) async throws -> StoredFlow? {
        let rows = try await database.query(
            """
            SELECT \(sql: FlowSummary.columns), is_changed, draft, document
            FROM \(sql: FlowSummary.source) WHERE id = \(id)
            """)
        guard let row = rows.first else { return nil }
        let summary = try row.decode(FlowSummary.self)
        return try StoredFlow(
            summary: summary, draft: row.document("draft"),
            published: summary.publishedVersion == nil ? nil : row.document("document"),
            hasUnpublishedChanges: row.get("is_changed"))
    }

    static func missing(_ id: String) -> Problem { .notFound("flow '\(id)'") }

    static let notPublished = Problem(
        409, "not-published", "The flow is only a draft", "The flow has no published version.")
}
