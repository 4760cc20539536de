import Database
import Foundation
import Hummingbird
import JSONDocuments
import TandemSDK

/// The tables and routes that all configuration kinds share.
enum ConfigurationTables {
    static let schema = """
        CREATE TABLE configuration (
            kind text NOT NULL,
            id text COLLATE "C" NOT NULL,
            version bigint NOT NULL,
            division text,
            document json NOT NULL,
            search_text text NOT NULL,
            PRIMARY KEY (kind, id)
        );
        CREATE TABLE configuration_changes (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            time timestamptz NOT NULL,
            author text NOT NULL,
            kind text NOT NULL,
            document_id text NOT NULL,
            before json,
            after json
        );
        CREATE INDEX configuration_changes_by_kind ON configuration_changes (kind, id);
        """
    static let secrets = "ALTER TABLE configuration ADD COLUMN secrets json NOT NULL DEFAULT '{}'"

    private static let kind = Schema.named(
        "ConfigurationKind",
        .object([
            .required("id", .identifier, "The path of its list."), .required("title", .text(1...200)),
            .required("singular", .text(1...200)), .required("description", .text(1...1_000)),
            .required("canWrite", .flag),
            .required("schema", .anything, "The JSON Schema of a document, without references."),
        ]))

    static func routes(for kinds: [KindDescription]) -> [Route] {
        let list = Route(
            .get, "/configuration-kinds", "List the configuration kinds that you may read", access: .signedIn,
            output: .json(.list(named: "ConfigurationKindList", of: kind))
        ) { _, user in
            let items: [JSONValue] = kinds.filter { user.has($0.info.read) }.map {
                [
                    "id": .text($0.info.path), "title": .text($0.info.title), "singular": .text($0.info.singular),
                    "description": .text($0.info.description), "canWrite": .flag(user.has($0.info.write)),
                    "schema": $0.form,
                ]
            }
            return Response(200, JSONValue.fields(["items": .list(items)]).encoded)
        }
        return [list, AuditLog.route]
    }
}

/// The record of who changed which configuration document or user.
package enum AuditLog {
    private static let change = Schema.named(
        "ConfigurationChange",
        .object([
            .required("time", .time), .required("user", .text(1...255)), .required("kind", .identifier),
            .required("id", .identifier), .optional("before", .anything), .optional("after", .anything),
        ]))

    /// Returns the entry's number, which no other change has and so serves as the document's version.
    @discardableResult
    package static func record(
        kind: String, id: String, before: JSONValue?, after: JSONValue?, by user: Principal, at time: Date,
        in transaction: Transaction
    ) async throws -> Int {
        try await transaction.query(
            """
            INSERT INTO configuration_changes (time, author, kind, document_id, before, after)
            VALUES (\(time), \(user.id), \(kind), \(id), \(before?.encodedText), \(after?.encodedText)) RETURNING id
            """)[0].get("id")
    }

    private static let filters: [Schema.Field] = [
        .optional("kind", .identifier), .optional("id", .identifier), .optional("user", .text(1...255)),
        .optional("from", .time, "At this time or later."), .optional("to", .time, "Before this time."),
    ]

    private static func time(_ name: String, in call: Call) throws -> Date? {
        guard let text = call.query[name] else { return nil }
        guard let time = try? TandemJSON.decode(Date.self, from: JSONValue.text(text).encoded),
            (Date(timeIntervalSince1970: 0)...Date.distantFuture).contains(time)
        else { throw Problem.malformed("The query parameter '\(name)' must be a time such as 2026-01-31T12:00:00Z.") }
        return time
    }

    static let route = Route(
        .get, "/configuration-changes", "List changes to the applications' configuration and users, newest first",
        access: .permission(.readAudit), query: filters + [Route.search] + Route.paging,
        output: .json(.list(named: "ConfigurationChangeList", of: change))
    ) { call, _ in
        let before = try call.descendingCursor()
        let (kind, id, user) = (call.query["kind"], call.query["id"], call.query["user"])
        let (from, to) = (try time("from", in: call), try time("to", in: call))
        let words = (call.query["q"] ?? "").split(whereSeparator: \.isWhitespace).map { SQL.containing(String($0)) }
        let rows = try await call.services.database.query(
            """
            SELECT * FROM configuration_changes WHERE id < \(before) AND (\(kind)::text IS NULL OR kind = \(kind))
              AND (\(id)::text IS NULL OR document_id = \(id)) AND (\(user)::text IS NULL OR author = \(user))
              AND (\(from)::timestamptz IS NULL OR time >= \(from)) AND (\(to)::timestamptz IS NULL OR time < \(to))
              AND concat_ws(' ', author, kind, document_id, before, after) ILIKE ALL(\(words)::text[])
            ORDER BY id DESC LIMIT \(call.limit + 1)
            """)
        return try .page(rows, limit: call.limit) { row in
            func document(_ column: String) throws -> JSONValue? {
                try row.optional(column, as: String.self).map { try JSONParser.parse(Array($0.utf8)) }
            }
            return .fields([
                "time": .text(TandemJSON.text(of: try row.get("time"))), "user": .text(try row.get("author")),
                "kind": .text(try row.get("kind")), "id": .text(try row.get("document_id")),
                "before": try document("before"), "after": try document("after"),
            ])
        }
    }
}

extension Schema {
    static func list(named name: String, of item: Schema) -> Schema {
        .named(name, .object([.required("items", .list(item)), .optional("nextCursor", .text(1...256))]))
    }
}

extension Response {
    /// Makes a page from up to `limit + 1` rows that are ordered by their column `id`.
    static func page(_ rows: [Row], limit: Int, item: (Row) throws -> JSONValue) throws -> Response {
        let cursor: JSONValue? = rows.count > limit ? .text(try rows[limit - 1].get("id")) : nil
        return Response(
            200, JSONValue.fields(["items": .list(try rows.prefix(limit).map(item)), "nextCursor": cursor]).encoded)
    }
}
