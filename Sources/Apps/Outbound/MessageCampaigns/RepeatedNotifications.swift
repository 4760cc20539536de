import AppCore
import Campaigns
import Channels
import Database
import Foundation

/// Recognizes a request for a notification that repeats an earlier one and has no idempotency key.
///
/// The ids of identical requests begin alike, so nothing else is stored about their content.
struct RepeatedNotifications: Sendable {
    private static let window: TimeInterval = 600
    private static let prefixLength = 20
    private static let idLength = 32

    private let prefix: String
    private let address: String
    private let now: Date

    /// - Parameter request: its content, in a form that is the same for identical requests.
    init(_ request: [String], to address: String, from user: Principal, _ services: Services) throws {
        // Keyed, because a plain digest would reveal a one-time code to anyone who tries them all.
        let signed = try services.signer.sign([user.id, address] + request, for: "notifications")
        prefix = String(signed.digest.prefix(Self.prefixLength))
        self.address = address
        now = services.now
    }

    func newID() -> String { String((prefix + Signer.randomID().digest).prefix(Self.idLength)) }

    /// Returns the id of an identical notification that is on its way, or may have reached the person.
    /// Identical requests wait for the end of the transaction.
    func earlier(in transaction: Transaction) async throws -> String? {
        try await transaction.lock("notifications/\(prefix)")
        return try await transaction.query(
            """
            SELECT id FROM campaign_attempts
            WHERE address = \(address) AND began > \(now - Self.window) AND starts_with(id, \(prefix))
                AND (ended_at IS NULL OR \(raw: AttemptResult.sql([.sent, .delivered, .read, .unknown])))
            ORDER BY began DESC LIMIT 1
            """
        ).first?.get("id")
    }
}
