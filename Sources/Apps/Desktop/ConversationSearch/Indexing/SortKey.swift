import Database
import Foundation
import TermSearch

/// The order of the index: the millisecond of a conversation's last activity, and then a hash of its id.
package enum SortKey {
    private static let perMillisecond = 1 << 20
    /// In the year 2248. A later time would overflow.
    private static let lastMillisecond = Double(Int.max / perMillisecond - 1)
    private static let hour = 3_600_000 * perMillisecond

    /// Each stage looks eight times as far back as the one before, from two hours to about a year.
    package static let index = TermIndex(
        table: "search_conversations", id: "conversation", key: "sort_key",
        stages: (0..<5).map { TermIndex.Stage(size: hour << (3 * $0), count: 2, prefix: "#\($0):") })

    /// Returns the lowest key of this time.
    package static func first(at time: Date) -> Int {
        Int(min(max(0, (time.timeIntervalSince1970 * 1_000).rounded()), lastMillisecond)) * perMillisecond
    }

    static func of(_ conversation: String, at time: Date) -> Int {
        first(at: time) + conversation.utf8.reduce(0) { ($0 * 31 + Int($1)) % perMillisecond }
    }

    /// The time in the column `sort_key`.
    static let sqlTime: SQL = "to_timestamp(sort_key / \(raw: String(perMillisecond)) / 1000.0)"
}
