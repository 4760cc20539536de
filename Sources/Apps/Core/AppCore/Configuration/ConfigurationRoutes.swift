import Foundation
import Hummingbird
import JSONDocuments
import TandemSDK

/// The routes that all configuration kinds share: the list of kinds, and the audit log.
enum ConfigurationRoutes {
    private static let kind = Schema.named(
        "ConfigurationKind",
        .object([
            .required("id", .identifier, "The path of its list."), .required("title", .text(1...200)),
            .required("singular", .text(1...200)), .required("description", .text(1...1_000)),
            .required("canWrite", .flag),
            .required("schema", .anything, "The JSON Schema of a document, without references."),
        ]))

    private static let change = Schema.named(
        "ConfigurationChange",
        .object([
            .required("time", .time), .required("user", .text(1...255)), .required("kind", .identifier),
            .required("id", .identifier), .optional("before", .anything), .optional("after", .anything),
        ]))

    private static let filters: [Schema.Field] = [
        .optional("kind", .identifier), .optional("id", .identifier), .optional("user", .text(1...255)),
        .optional("from", .time, "At this time or later."), .optional("to", .time, "Before this time."),
    ]

    static func routes(for kinds: [KindDescription]) -> [Route] {
        let list = Route(
            .get, "/configuration-kinds", "List the configuration kinds that you may read", access: .signedIn,
            output: .json(.list(named: "ConfigurationKindList", of: kind))
        ) { _, user in
            let items: [JSONValue] = kinds.filter { user.has($0.info.read) }.map {
                [
                    "id": .text($0.info.path), "title": .text($0.info.title), "singular": .text($0.info.singular),
                    "description": .text($0.info.description), "canWrite": .flag(user.has($0.info.write)),
                    "schema": $0.form(),
                ]
            }
            return Response(200, JSONValue.fields(["items": .list(items)]).encoded)
        }
        return [list, changes]
    }

    private static let changes = Route(
        .get, "/configuration-changes", "List changes to the applications' configuration and users, newest first",
        access: .permission(.readAudit), query: filters + [Route.search] + Route.paging,
        output: .json(.list(named: "ConfigurationChangeList", of: change))
    ) { call, _ in
        let cursor = try call.descendingCursor()
        let filter = AuditLog.Filter(
            kind: call.query["kind"], documentID: call.query["id"], author: call.query["user"],
            from: try call.queryTime("from"), to: try call.queryTime("to"), words: call.searchWords)
        let entries = try await AuditLog.entries(
            matching: filter, before: cursor, limit: call.limit + 1, in: call.services.database)
        return .page(entries, limit: call.limit, cursor: \.id) { entry in
            .fields([
                "time": .text(TandemJSON.text(of: entry.time)), "user": .text(entry.author),
                // An article's id follows that of its knowledge base.
                "kind": .text(entry.kind), "id": .text(String(entry.documentID.split(separator: "/").last ?? "")),
                "before": entry.before, "after": entry.after,
            ])
        }
    }
}

extension Call {
    /// The words of the query parameter `q`.
    package var searchWords: [String] { (query["q"] ?? "").split(whereSeparator: \.isWhitespace).map(String.init) }

    package func queryTime(_ name: String) throws -> Date? {
        guard let text = query[name] else { return nil }
        guard let time = try? TandemJSON.decode(Date.self, from: JSONValue.text(text).encoded),
            (Date(timeIntervalSince1970: 0)...Date.distantFuture).contains(time)
        else { throw Problem.malformed("The query parameter '\(name)' must be a time such as 2026-01-31T12:00:00Z.") }
        return time
    }
}

extension Schema {
    static func list(named name: String, of item: Schema) -> Schema {
        .named(name, .object([.required("items", .list(item)), .optional("nextCursor", .text(1...256))]))
    }
}

extension Response {
    /// Makes a page from up to `limit + 1` items; the extra one shows that more follow.
    static func page<Item>(
        _ items: [Item], limit: Int, cursor: (Item) -> String?, json: (Item) -> JSONValue
    ) -> Response {
        let next = items.count > limit ? cursor(items[limit - 1]).map(JSONValue.text) : nil
        return Response(
            200, JSONValue.fields(["items": .list(items.prefix(limit).map(json)), "nextCursor": next]).encoded)
    }
}
