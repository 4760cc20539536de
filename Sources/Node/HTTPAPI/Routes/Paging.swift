internal import JSONDocuments
import Primitives

/// The part of a list that a request asks for.
struct Paging {
    static let standardLimit = 50

    let limit: Int
    /// The id after which the page begins.
    let after: String?

    init(_ request: APIRequest) {
        limit = request.query["limit"].flatMap { Int($0) } ?? Self.standardLimit
        after = request.query["cursor"]
    }

    /// Returns the requested page of the sorted ids, each converted to an item.
    func page(_ sorted: [String], at now: Instant, item: (String) -> JSONValue?) -> JSONValue {
        let rest = sorted.drop { id in after.map { id <= $0 } ?? false }
        let page = rest.prefix(limit)
        let cursor = rest.count > page.count ? page.last.map { JSONValue.text($0) } : nil
        return .fields(["items": .list(page.compactMap(item)), "nextCursor": cursor, "asOf": .time(now)])
    }
}
