import Alerts
import AppCore
import Database
import Foundation

/// Records which activities of an account are failing, and raises an alert for those that keep failing.
package struct ChannelHealth: Sendable {
    package enum Activity: String, Choice {
        case receiving, routing, sending
    }

    /// A shorter failure raises no alert.
    static let tolerance: TimeInterval = 60

    let context: ChannelContext
    private var services: Services { context.services }

    package func didSucceed(_ activity: Activity) async throws {
        let isFailing: SQL = "account = \(context.key) AND activity = \(activity.rawValue)"
        guard try await !services.database.query("SELECT FROM channel_failures WHERE \(sql: isFailing)").isEmpty else {
            return
        }
        try await services.database.transaction { transaction in
            try await transaction.query("DELETE FROM channel_failures WHERE \(sql: isFailing)")
            try await AlertInbox(services).resolve("channels/\(context.key)/\(activity)", in: transaction)
        }
    }

    /// Returns the pause before the next attempt.
    /// - Parameter address: a customer's address, which is removed from the reason.
    /// - Parameter isRepeatedRefusal: the provider has refused several messages for good, which raises the alert at once.
    @discardableResult
    package func didFail(
        _ activity: Activity, _ failure: ChannelFailure, hiding address: String? = nil, isRepeatedRefusal: Bool = false
    ) async throws -> TimeInterval {
        let reason = address?.nonBlank.map { "\(failure)".replacing($0, with: "the customer") } ?? "\(failure)"
        return try await services.database.transaction { transaction in
            let row = try await transaction.query(
                """
                INSERT INTO channel_failures
                VALUES (\(context.key), \(activity.rawValue), \(reason.storable(500)), \(services.now), 1)
                ON CONFLICT (account, activity) DO UPDATE
                SET reason = excluded.reason, count = channel_failures.count + 1
                RETURNING since, count
                """)[0]
            var isSerious = try row.get("since", as: Date.self) + Self.tolerance <= services.now
            if case .unauthorized = failure { isSerious = true }
            if isSerious || isRepeatedRefusal {
                try await AlertInbox(services).raise(alert(activity, isRefusal: isRepeatedRefusal), in: transaction)
            }
            return failure.pause(attempt: try row.get("count"), jitter: .random(in: 0...1))
        }
    }

    func keepsFailing(_ activity: Activity) async throws -> Bool {
        let rows = try await services.database.query(
            """
            SELECT FROM channel_failures
            WHERE account = \(context.key) AND activity = \(activity.rawValue)
                AND since <= \(services.now - Self.tolerance)
            """)
        return !rows.isEmpty
    }

    /// Returns the faults of all accounts by ``ChannelContext/key``.
    static func faults(_ services: Services) async throws -> [String: [ChannelFault]] {
        let rows = try await services.database.query("SELECT * FROM channel_failures ORDER BY activity")
        return try Dictionary(grouping: rows) { try $0.get("account", as: String.self) }
            .mapValues { try $0.decodeReadable(ChannelFault.self, key: "account", services) }
    }

    static func clear(_ account: String, _ services: Services, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM channel_failures WHERE account = \(account)")
        try await AlertInbox(services).reconcile([], under: "channels/\(account)/", in: transaction)
    }

    private func alert(_ activity: Activity, isRefusal: Bool) -> Alert {
        let effect = isRefusal ? "Its provider has refused several replies in a row." : "Tandem keeps trying."
        return Alert(
            key: "channels/\(context.key)/\(activity)", severity: .critical,
            title: "\(context.account.name) is not \(activity) messages",
            detail: "\(effect) The channel's page shows the cause.", link: "/admin/channels/\(context.key)",
            audience: .permission(.manageChannels, division: context.account.division))
    }
}
