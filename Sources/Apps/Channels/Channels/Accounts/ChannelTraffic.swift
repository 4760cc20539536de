import AppCore
import Database
import Foundation

/// The message counts of an account in a period.
struct ChannelTraffic: Decodable {
    var received = 0
    /// Of any age.
    var unsent = 0
    var sent = 0
    var failed = 0

    /// Returns the counts by ``ChannelContext/key``. An account without messages has no entry.
    static func all(since: Date, in database: Database) async throws -> [String: Self] {
        let incoming = try await database.query(
            "SELECT account, count(*) AS received FROM channel_incoming WHERE time > \(since) GROUP BY account")
        let outgoing = try await database.query(
            """
            SELECT account, 0 AS received, count(*) FILTER (WHERE state = 'pending') AS unsent,
                count(*) FILTER (WHERE state = 'sent') AS sent, count(*) FILTER (WHERE state = 'failed') AS failed
            FROM channel_outgoing JOIN channel_threads ON thread = channel_threads.id
            WHERE time > \(since) OR state = 'pending' GROUP BY account
            """)
        var traffic: [String: Self] = [:]
        for row in outgoing { traffic[try row.get("account")] = try row.decode(Self.self) }
        for row in incoming { traffic[try row.get("account"), default: Self()].received = try row.get("received") }
        return traffic
    }
}
