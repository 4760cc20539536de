import AppCore
import Database
import Foundation

/// The messages that an account has accepted and that are not in a conversation yet.
package struct ChannelBacklog: Sendable {
    /// Longer than a takeover from a frozen instance, and than the wait for a message's files.
    private static let minuteLimit = 3
    static let overdueReason = "A received message has not reached a queue within \(minuteLimit) minutes."

    let count: Int
    let oldest: Date

    func isOverdue(at now: Date) -> Bool { now.timeIntervalSince(oldest) >= TimeInterval(Self.minuteLimit * 60) }

    /// - Parameter statement: returns one row for each `account`, with its `count` and its oldest time as `min`.
    package static func read(_ statement: SQL, in database: Database) async throws -> [String: Self] {
        var backlogs: [String: Self] = [:]
        for row in try await database.query(statement) {
            backlogs[try row.get("account")] = Self(count: try row.get("count"), oldest: try row.get("min"))
        }
        return backlogs
    }

    /// Returns the backlogs by ``ChannelContext/key``.
    static func all(_ services: Services) async throws -> [String: Self] {
        var backlogs: [String: Self] = [:]
        // The stages are read in a message's order, so that one that moves on meanwhile is not missed.
        for feature in services.providers(of: (any ChannelFeature.Type).self) {
            backlogs.merge(try await feature.backlogs(services), uniquingKeysWith: combined)
        }
        let inbox = try await read(
            "SELECT account, count(*), min(time) FROM channel_incoming WHERE content IS NOT NULL GROUP BY account",
            in: services.database)
        return backlogs.merging(inbox, uniquingKeysWith: combined)
    }

    private static func combined(_ one: Self, _ other: Self) -> Self {
        Self(count: one.count + other.count, oldest: min(one.oldest, other.oldest))
    }
}
