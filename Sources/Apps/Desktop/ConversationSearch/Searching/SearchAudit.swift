import Accounts
import AppCore
import Database
import Foundation
import MessageStore

/// The record of searches. It leaves out the typed text, which often names a customer and which no erasure could find.
struct SearchAudit: SearchAuditor {
    struct Entry: APIModel {
        static let schemaName = "SearchAuditEntry"
        static let rules = [
            "filters": FieldRule(note: "The names of the query parameters, without their values."),
            "conversations": FieldRule(note: "Those that the user was shown."),
        ]

        let id: Int
        let time: Date
        let user: String
        let userName: String
        let filters: [String]
        let conversations: [String]
    }

    struct Filters: APIModel {
        struct Author: APIModel {
            static let schemaName = "SearchAuditAuthor"

            let id: String
            let name: String
        }

        static let schemaName = "SearchAuditFilters"

        let authors: [Author]
    }

    /// The authors to choose from are those of this many searches.
    private static let authorWindow = 20_000

    let services: Services

    /// A search that found nothing belongs to the user's divisions.
    static func recordSearch(
        with filters: [String], by user: Principal, showing ids: [String], in divisions: [String], _ services: Services
    ) async throws {
        try await services.database.query(
            """
            INSERT INTO search_audit (time, author, filters, conversations, divisions)
            VALUES (\(services.now), \(user.id), \(filters), \(ids),
                \(ids.isEmpty ? user.divisions : divisions))
            """)
    }

    /// Returns the searches whose results lie wholly in the reader's divisions, newest first.
    func page(
        in period: QueryPeriod, by author: String?, showing conversation: String?, for reader: Principal,
        before cursor: Int, limit: Int
    ) async throws -> ItemList<Entry> {
        var conditions: [SQL] = ["id < \(cursor)", period.condition(on: "time"), Self.isReadable(by: reader)]
        if let author { conditions.append("author = \(author)") }
        if let conversation { conditions.append("conversations @> \([conversation])::text[]") }
        let rows = try await services.database.query(
            """
            SELECT id, time, author AS "user", \(sql: AuthorNames.name(of: "search_audit.author")) AS user_name,
                to_json(filters) AS filters, to_json(conversations) AS conversations
            FROM search_audit WHERE \(sql: conditions.joined(" AND ")) ORDER BY id DESC LIMIT \(limit + 1)
            """)
        return try ItemList(rows: rows, limit: limit, services)
    }

    /// Returns the authors of the recent searches that the reader may see.
    func filters(for reader: Principal) async throws -> Filters {
        let rows = try await services.database.query(
            """
            SELECT DISTINCT author FROM (
                SELECT author FROM search_audit WHERE \(sql: Self.isReadable(by: reader))
                ORDER BY id DESC LIMIT \(Self.authorWindow)
            ) AS recent
            """)
        let names = try await AuthorNames.read(Set(rows.map { try $0.get("author") }), in: services.database)
        return Filters(authors: names.sorted { $0.key < $1.key }.map { Filters.Author(id: $0, name: $1) })
    }

    private static func isReadable(by reader: Principal) -> SQL {
        guard let divisions = reader.visibleDivisions else { return "true" }
        return "divisions <@ \(divisions)::text[]"
    }
}
