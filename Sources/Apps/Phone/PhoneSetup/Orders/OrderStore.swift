import Alerts
import AppCore
import Database
import Foundation

/// Stores orders, with their alerts and their next check.
struct OrderStore {
    /// The first check comes after the time limit of the request to the carrier.
    private static let firstCheck: TimeInterval = 45

    let services: Services

    /// Commits an order as `unknown`, before the carrier hears of it.
    /// - Throws: a 409 ``Problem`` if an open order has one of its numbers.
    func open(
        _ kind: NumberOrder.Kind, of numbers: [String], at account: String, name: String, queue: String?,
        price: String? = nil, by user: String
    ) async throws -> NumberOrder {
        let listed = try numbers.map { NumberOrder.OrderedNumber(number: $0) }.jsonText()
        return try await services.database.transaction { transaction in
            try await transaction.lock(NumberOrders.name)
            let taken = try await transaction.query(
                """
                SELECT item->>'number' AS number FROM number_orders, jsonb_array_elements(numbers) item
                WHERE finished_at IS NULL AND item->>'number' = ANY(\(numbers)) LIMIT 1
                """)
            if let number: String = try taken.first?.get("number") {
                throw Problem.conflict("\(number) already has an open order. Nothing was ordered again.")
            }
            let order: NumberOrder = try await transaction.query(
                """
                INSERT INTO number_orders
                    (account, kind, state, numbers, name, queue, monthly_price, ordered_by, ordered_at)
                VALUES (\(account), \(kind.rawValue), 'unknown', \(listed), \(name), \(queue), \(price), \(user),
                    \(services.now))
                RETURNING *
                """)[0].decode()
            try await services.jobs.schedule(
                OrderTracker.jobName, key: order.id, at: services.now + Self.firstCheck, in: transaction)
            return order
        }
    }

    /// Has no effect on a finished order.
    func save(_ order: NumberOrder, alerts: [Alert] = []) async throws {
        let numbers = try order.numbers.jsonText()
        let finishedAt = order.state.isOpen ? nil : services.now
        try await services.database.transaction { transaction in
            try await transaction.query(
                """
                UPDATE number_orders SET state = \(order.state.rawValue), numbers = \(numbers),
                    reference = \(order.reference), problem = \(order.problem), finished_at = \(finishedAt)
                WHERE id = \(order.id) AND finished_at IS NULL
                """)
            try await AlertInbox(services).reconcile(alerts, under: Self.alertPrefix(order), in: transaction)
        }
    }

    static func alertPrefix(_ order: NumberOrder) -> String { "numberOrders/\(order.id)/" }

    func checkNow(_ order: NumberOrder) async throws {
        try await services.database.transaction { transaction in
            try await services.jobs.schedule(OrderTracker.jobName, key: order.id, at: services.now, in: transaction)
        }
    }

    func read(_ id: String) async throws -> NumberOrder? {
        guard let id = Int(id) else { return nil }
        return try await services.database.query("SELECT * FROM number_orders WHERE id = \(id)").first?.decode()
    }

    func page(of account: String, before cursor: Int, limit: Int) async throws -> ItemList<NumberOrder> {
        let rows = try await services.database.query(
            "SELECT * FROM number_orders WHERE account = \(account) AND id < \(cursor) ORDER BY id DESC LIMIT \(limit + 1)"
        )
        return try ItemList(rows: rows, limit: limit, services)
    }

    func isKnown(reference: String) async throws -> Bool {
        try await !services.database.query("SELECT FROM number_orders WHERE reference = \(reference)").isEmpty
    }

    /// Whether a number has an open order, or one that was completed since a time.
    func hasOrder(of number: String, since start: Date) async throws -> Bool {
        try await !services.database.query(
            """
            SELECT FROM number_orders, jsonb_array_elements(numbers) item
            WHERE item->>'number' = \(number) AND (finished_at IS NULL OR state = 'completed' AND finished_at >= \(start))
            """
        ).isEmpty
    }

    func hasOpenOrders(of account: String, in transaction: Transaction) async throws -> Bool {
        try await !transaction.query("SELECT FROM number_orders WHERE account = \(account) AND finished_at IS NULL")
            .isEmpty
    }

    func deleteAll(of account: String, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM number_orders WHERE account = \(account)")
    }
}
