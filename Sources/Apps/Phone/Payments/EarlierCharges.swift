import AppCore
import Database
import Foundation

/// The payments that a new charge could repeat, in any call.
struct EarlierCharges: Sendable {
    private struct Match: Decodable {
        let id: String
        let state: Payment.State
        /// Whether the card's last digits are the same too, and not only the reference.
        let isSameCard: Bool
    }

    /// A successful payment is repeated within this time only if the caller confirms it.
    private static let period: TimeInterval = 86_400
    private static let limit = 100

    private let matches: [Match]

    /// Reads all states at once, so that it misses no payment that is changing its state.
    /// - Parameter byReference: a reference names one debt, so another card's payment counts too.
    init(like payment: Payment, in division: String, byReference: Bool, _ services: Services) async throws {
        let hasReference: SQL = """
            \(byReference) AND (application = \(payment.application) AND reference = \(payment.reference)
                OR \(payment.referenceDigest) = ANY(digests))
            """
        let hasSameDetails: SQL = """
            \(payment.chargeDigest) = ANY(digests)
            OR amount = \(payment.amount) AND coalesce(card = \(payment.card), reference IS NOT NULL) AND (
                application = \(payment.application)
                    AND (reference = \(payment.reference) OR reference IS NULL AND \(payment.reference == nil)
                        AND digests IS NULL)
                OR application = \(UnknownPayments.lostApplication) AND division = \(division))
            """
        matches = try await services.database.query(
            """
            SELECT id, state, (\(sql: hasSameDetails)) IS TRUE AS is_same_card FROM payments
            WHERE (state = 'unknown' AND started_at > \(services.now - UnknownPayments.blockingPeriod)
                    OR state IN ('charging', 'paid') AND started_at > \(services.now - Self.period))
                AND id <> \(payment.id)
                AND (\(sql: hasSameDetails) OR \(sql: hasReference) AND (state <> 'paid' OR amount = \(payment.amount)))
            ORDER BY state = 'paid', started_at DESC LIMIT \(Self.limit)
            """
        ).decode()
    }

    /// The ids of those that were successful.
    var paid: Set<String> { Set(matches.filter { $0.state == .paid }.map(\.id)) }

    var isPaidWithSameCard: Bool { matches.contains { $0.state == .paid && $0.isSameCard } }

    /// Returns why the charge must not be made; nil if it may.
    /// - Parameter confirmed: the ids of the payments that the caller wants to repeat.
    func obstacle(confirmed: Set<String>) -> String? {
        if matches.contains(where: { $0.state == .unknown }) {
            return "The same payment has an unknown outcome in an earlier call. Settle it first."
        }
        if matches.contains(where: { $0.state == .charging }) {
            return "The same payment is being charged in another call."
        }
        return paid.isSubset(of: confirmed) ? nil : Self.repetition
    }

    static let repetition = "The same payment has already been made in the last 24 hours."
}
