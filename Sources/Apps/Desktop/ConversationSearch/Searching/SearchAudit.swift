import AppCore
import Database
import Foundation

/// The record of searches. It leaves out the typed text, which often names a customer and which no erasure could find.
struct SearchAudit {
    struct Entry: APIModel {
        static let schemaName = "SearchAuditEntry"
        static let rules = [
            "filters": FieldRule(note: "The names of the query parameters, without their values."),
            "conversations": FieldRule(note: "Those that the user was shown."),
        ]

        let id: Int
        let time: Date
        let user: String
        let filters: [String]
        let conversations: [String]
    }

    let services: Services

    /// - Parameter divisions: those of the conversations. A search that found nothing belongs to the user's.
    func record(
        _ request: SearchRequest, by user: Principal, showing ids: [String], in divisions: [String]
    ) async throws {
        try await services.database.query(
            """
            INSERT INTO search_audit (time, author, filters, conversations, divisions)
            VALUES (\(services.now), \(user.id), \(request.parameters), \(ids),
                \(ids.isEmpty ? user.divisions : divisions))
            """)
    }

    /// Returns the searches whose results lie wholly in the reader's divisions, newest first.
    func page(
        in period: QueryPeriod, by author: String?, showing conversation: String?, for reader: Principal,
        before cursor: Int, limit: Int
    ) async throws -> ItemList<Entry> {
        var conditions: [SQL] = ["id < \(cursor)", period.condition(on: "time")]
        if let author { conditions.append("author = \(author)") }
        if let conversation { conditions.append("conversations @> \([conversation])::text[]") }
        if let divisions = reader.visibleDivisions { conditions.append("divisions <@ \(divisions)::text[]") }
        let rows = try await services.database.query(
            """
            SELECT id, time, author AS "user", to_json(filters) AS filters, to_json(conversations) AS conversations
            FROM search_audit WHERE \(sql: conditions.joined(" AND ")) ORDER BY id DESC LIMIT \(limit + 1)
            """)
        return try ItemList(rows: rows, limit: limit, services)
    }
}
