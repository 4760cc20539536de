import Alerts
import AppCore
import Database
import Foundation
import TandemSDK

/// Records whether the index had the last identifiers of each erased customer.
///
/// Below version floor 3, an erasure has only the index's copy of them. `read_at` is the time of that copy, infinity if
/// the cluster retained them, and NULL if the index has missed some. The erasure then waits for an officer to give
/// them.
struct ErasedCustomers {
    static let schema =
        "CREATE TABLE customer_index_erased (id text PRIMARY KEY, read_at timestamptz, requested_at timestamptz)"

    let services: Services

    /// Call it while the index still has the customers.
    func add(_ customers: [String], retained: [String], in transaction: Transaction) async throws {
        try await transaction.query(
            """
            INSERT INTO customer_index_erased
            SELECT DISTINCT erased, CASE WHEN erased = ANY(\(retained)) THEN 'infinity' ELSE read_at END
            FROM unnest(\(customers)::text[]) AS erased LEFT JOIN customer_index ON id = erased
            ON CONFLICT (id) DO UPDATE SET read_at = 'infinity' WHERE excluded.read_at = 'infinity'
            """)
    }

    /// A conversation can name its customer a moment before the record exists, which looks like an erasure.
    func remove(_ customers: [String], in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM customer_index_erased WHERE id = ANY(\(customers))")
    }

    /// Marks the erased customers whose identifiers changed after the index had last read them.
    func noteChanges(in events: [TandemEvent], in transaction: Transaction) async throws {
        let changes = events.filter { event in
            event.typeValue == .customerCreated
                || event.typeValue == .customerUpdated
                    && event.document.strings(at: "data", "changed").contains("identifiers")
        }
        guard !changes.isEmpty else { return }
        let ids = changes.map { String($0.subject.trimmingPrefix("customer/")) }
        try await transaction.query(
            """
            UPDATE customer_index_erased SET read_at = NULL
            FROM unnest(\(ids)::text[], \(changes.map(\.time.sqlText))::timestamptz[]) AS change (customer, time)
            WHERE id = customer AND read_at <= time
            """)
    }

    /// After a gap in the feed, any copy can be outdated.
    func noteGap(in transaction: Transaction) async throws {
        try await transaction.query("UPDATE customer_index SET read_at = NULL WHERE read_at IS NOT NULL")
        try await transaction.query("UPDATE customer_index_erased SET read_at = NULL WHERE isfinite(read_at)")
    }

    /// Returns those that were erased by the index's copy, and for which no missed change is known yet.
    func erasedByCopy(among customers: [String]) async throws -> [String] {
        try await services.database.query(
            "SELECT id FROM customer_index_erased WHERE id = ANY(\(customers)) AND isfinite(read_at)"
        ).map { try $0.get("id") }
    }

    /// Raises an alert for each of the erasure's customers whose identifiers are missing. Returns whether there is one.
    func reportMissed(in erasure: AwaitedErasure) async throws -> Bool {
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                """
                UPDATE customer_index_erased SET requested_at = \(erasure.createdAt)
                WHERE id = ANY(\(erasure.customers)) AND read_at IS NULL RETURNING id
                """
            )
            for customer: String in try rows.map({ try $0.get("id") }) {
                let alert = Alert(
                    key: Self.alertKey(customer), severity: .critical,
                    title: "An erasure needs the customer's addresses",
                    detail:
                        "\(erasure.id) waits, because the cluster erased \(customer) before the applications had read "
                        + "its last addresses. Send them to POST /erased-customers/\(customer)/addresses. "
                        + "Version floor 3 prevents this.",
                    audience: .permission(.receiveSystemAlerts, division: nil))
                try await AlertInbox(services).raise(alert, in: transaction)
            }
            return !rows.isEmpty
        }
    }

    /// Erases by the identifiers that the index has missed. Returns false if it has missed none of this customer's.
    func complete(_ customer: String, with identifiers: [String]) async throws -> Bool {
        try await services.database.transaction { transaction in
            try await transaction.lock(CustomerIndex.lock)
            let rows = try await transaction.query(
                """
                UPDATE customer_index_erased SET read_at = 'infinity'
                WHERE id = \(customer) AND read_at IS NULL AND requested_at IS NOT NULL RETURNING requested_at
                """
            )
            guard let time: Date = try rows.first?.get("requested_at") else { return false }
            try await ErasedIdentifiers(services).erase(identifiers, of: customer, at: time, in: transaction)
            try await AlertInbox(services).resolve(Self.alertKey(customer), in: transaction)
            return true
        }
    }

    private static func alertKey(_ customer: String) -> String { "erasure/addresses/\(customer)" }
}
