import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments

/// The payments that may have charged a card.
struct UnknownPayments: Sendable {
    struct Charge: Decodable {
        /// The URL to which it was sent.
        let gateway: String?
        let unknownAt: Date?
    }

    struct UnknownPayment: APIModel {
        static let rules = ["key": FieldRule(note: "Identifies the charge at the gateway.")]
        let payment: Payment
        let key: String
        let conversation: String?
    }

    /// The application of a payment that was rebuilt from its conversation.
    static let lostApplication = "unrecorded"
    private static let listLimit = 200
    /// An unknown outcome prevents the same payment for this long.
    static let blockingPeriod: TimeInterval = 30 * 86_400
    /// Longer than any entry of cards.
    private static let entryTime: TimeInterval = 3_600

    let services: Services

    static func alertKey(of payment: String) -> String { "payments/\(payment)" }

    func read(_ id: String) async throws -> (Payment, Charge)? {
        try await services.database.query("SELECT * FROM payments WHERE id = \(id) AND state = 'unknown'").first.map {
            (try $0.decode(Payment.self), try $0.decode(Charge.self))
        }
    }

    /// Returns the newest.
    func list(for user: Principal) async throws -> [UnknownPayment] {
        try await services.database.query(
            """
            SELECT * FROM payments
            WHERE state = 'unknown' AND (\(user.seesAllDivisions) OR division = ANY(\(user.divisions)))
            ORDER BY started_at DESC LIMIT \(Self.listLimit)
            """
        ).map { row in
            let payment = try row.decode(Payment.self)
            return UnknownPayment(
                payment: payment, key: payment.chargeKey, conversation: try row.optional("conversation"))
        }
    }

    /// Records the outcome, and resolves the alert. Returns nil if the user sees no such unknown payment.
    /// - Parameter user: nil for the gateway's response.
    @discardableResult
    func settle(
        _ id: String, as state: Payment.State, transaction number: String? = nil, by user: Principal? = nil
    ) async throws -> Payment? {
        try await services.database.transaction { transaction -> Payment? in
            let rows = try await transaction.query(
                """
                UPDATE payments SET state = \(state.rawValue), settled_at = \(services.now), settled_by = \(user?.id),
                    transaction = CASE WHEN conversation IS NOT NULL THEN \(number)::text END, may_charge = false,
                    declines = declines + \(state == .declined ? 1 : 0), machine = NULL
                WHERE id = \(id) AND state = 'unknown'
                    AND (\(user?.seesAllDivisions ?? true) OR division = ANY(\(user?.divisions ?? [])))
                RETURNING *
                """)
            guard let row = rows.first else { return nil }
            let payment = try row.decode(Payment.self)
            let division: String = try row.get("division")
            try await PaymentStore(services).didStore(row, in: transaction)
            if let user {
                try await AuditLog.record(
                    kind: "payment-settlements", id: id,
                    before: .object(of: ["state": "unknown", "division": division]),
                    after: .object(of: ["state": state.rawValue, "division": division]), by: user, at: services.now,
                    in: transaction)
            } else if state == .paid {
                try await AlertInbox(services).raise(Self.lateAlert(of: payment, in: division), in: transaction)
            }
            return payment
        }
    }

    /// The payment's flow has taken its failure path, so no other system knows of the money.
    private static func lateAlert(of payment: Payment, in division: String) -> Alert {
        Alert(
            key: alertKey(of: payment.id) + "/paid", severity: .warning,
            title: "An unconfirmed card payment was charged",
            detail: "The gateway of \"\(payment.application)\" has confirmed \(payment.amount ?? "") "
                + "\(payment.currency) with the key \(payment.chargeKey). The call continued without this result, "
                + "so enter the payment in your other systems and inform the customer.",
            audience: .permission(.readPayments, division: division))
    }

    /// Reports a charge whose result no flow has received, such as after a hang-up.
    func reportUnreceived(_ payment: Payment, in division: String) async throws {
        let alert = Alert(
            key: Self.alertKey(of: payment.id) + "/paid", severity: .warning,
            title: "A card was charged after its flow had stopped",
            detail: "The gateway of \"\(payment.application)\" has confirmed \(payment.amount ?? "") "
                + "\(payment.currency) with the key \(payment.chargeKey). The call was ended or interrupted during the "
                + "charge, so check that your other systems have the payment, and inform the customer.",
            audience: .permission(.readPayments, division: division))
        try await services.database.retrying { _ = try await AlertInbox(services).raise(alert, in: services.database) }
    }

    /// Whether payments were started in the weeks before a time.
    func werePaymentsTaken(before time: Date) async throws -> Bool {
        try await !services.database.query(
            "SELECT FROM payments WHERE started_at > \(time - Self.blockingPeriod) LIMIT 1"
        ).isEmpty
    }

    /// Marks the payments that were in progress at the time to which the database went back, if there are any.
    func markInterrupted(by rollback: DatabaseRollback) async throws -> Bool {
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                """
                UPDATE payments SET state = 'unknown', may_charge = false, card = NULL, gateway = NULL, machine = NULL
                WHERE may_charge AND started_at BETWEEN \(rollback.start - Self.entryTime) AND \(rollback.since)
                RETURNING *
                """)
            for row in rows { try await PaymentStore(services).didStore(row, in: transaction) }
            return !rows.isEmpty
        }
    }
}
