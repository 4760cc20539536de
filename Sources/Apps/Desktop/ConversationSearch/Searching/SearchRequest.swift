import AppCore
import Foundation
import JSONDocuments
import TandemSDK

/// The text, filters and page of a search.
struct SearchRequest {
    private static let valueLimit = 20
    private static let filters: [(fact: SearchTerm.Fact, name: String, note: String)] = [
        (.label, "label", "Labels"), (.medium, "mediaType", "Media, such as chat or email"),
        (.channel, "channel", "Channels, such as web or whatsapp"),
        (.state, "state", "The states open, parked, snoozed or ended"), (.queue, "queue", "Queues"),
        (.agent, "agent", "Agents who were connected"), (.customer, "customer", "Customers"),
    ]

    static let paging: [Schema.Field] = [
        .optional("limit", .integer(1...50), standard: 25),
        .optional("cursor", .text(1...19), "The nextCursor of the previous page."),
    ]
    static let fields: [Schema.Field] =
        [
            .optional(
                "q", .text(0...200), "Starts of words, phrases in quotes, addresses and references. All must occur."),
            .optional("from", .time, "The earliest last activity."), .optional("to", .time, "The latest, exclusive."),
        ] + filters.map { .optional($0.name, .text(1...1_300), "\($0.note), separated by commas. One must apply.") }
        + paging

    let text: TextQuery
    /// One value of each must apply.
    var facts: [SearchTerm.Fact: [String]] = [:]
    let keys: Range<Int>
    let limit: Int
    /// The names of the parameters that narrow the search.
    let parameters: [String]

    init(_ call: Call) throws {
        let typed = call.query["q"] ?? ""
        text = TextQuery(typed)
        guard typed.nonBlank == nil || !text.clauses.isEmpty else {
            throw Problem.malformed("The query parameter 'q' must have a word or number of at most 60 characters.")
        }
        for (fact, name, _) in Self.filters {
            guard let values = call.query[name]?.split(separator: ",").map(String.init) else { continue }
            guard (1...Self.valueLimit).contains(values.count), values.allSatisfy({ $0.utf8.count <= 64 }) else {
                throw Problem.malformed("The query parameter '\(name)' must have 1 to \(Self.valueLimit) ids.")
            }
            facts[fact] = values
        }
        if let unknown = facts[.state]?.first(where: { IndexEntry.State(rawValue: $0) == nil }) {
            throw Problem.malformed("The state '\(unknown)' is unknown. Use open, parked, snoozed or ended.")
        }
        guard let cursor = call.query["cursor"].map({ Int($0) }) ?? .max, cursor >= 0 else {
            throw Problem.malformed("The query parameter 'cursor' is not one that this search returned.")
        }
        // This also refuses malformed times, and an end before the start.
        let from = SortKey.first(at: try QueryPeriod(call, defaultDays: 100_000).from)
        let to = try call.query["to"].map { SortKey.first(at: try TandemJSON.date(from: $0)) } ?? .max
        keys = from..<max(from, min(to, cursor))
        limit = call.query["limit"].flatMap { Int($0) } ?? 25
        parameters = call.query.keys.filter { name in !Self.paging.contains { $0.name == name } }.sorted()
    }
}
