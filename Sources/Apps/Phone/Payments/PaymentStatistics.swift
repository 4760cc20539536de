import AppCore
import Database

/// The payments of one application in one currency.
struct PaymentStatistics: APIModel {
    static let rules = [
        "assisted": FieldRule(note: "Started by an agent."), "declines": FieldRule(note: "Declined cards."),
        "declined": FieldRule(note: "Payments that ended after the last declined card."),
        "value": FieldRule(note: "The sum of the paid amounts."),
    ]

    let application: String
    let currency: String
    let attempts: Int
    let assisted: Int
    let paid: Int
    let declined: Int
    let abandoned: Int
    let failed: Int
    let unknown: Int
    let declines: Int
    let value: String

    static var route: Route {
        Route(
            .get, "/payment-statistics", "Count card payments and their value", access: .permission(.readPayments),
            query: QueryPeriod.fields
        ) { call, user -> ItemList<PaymentStatistics> in
            let states: [Payment.State] = [.paid, .declined, .abandoned, .failed, .unknown]
            let counts: [SQL] = states.map {
                "count(*) FILTER (WHERE state = \($0.rawValue)) AS \(identifier: $0.rawValue)"
            }
            let rows = try await call.services.database.query(
                """
                SELECT to_json(totals) AS item FROM (
                    SELECT application, currency, count(*) AS attempts, count(agent) AS assisted, \(sql: counts.joined(", ")),
                        sum(declines) AS declines, coalesce(sum(amount::numeric) FILTER (WHERE state = 'paid'), 0)::text AS value
                    FROM payments
                    WHERE \(sql: try QueryPeriod(call).condition) AND (\(user.seesAllDivisions) OR division = ANY(\(user.divisions)))
                    GROUP BY 1, 2 ORDER BY 1, 2) totals
                """)
            return ItemList(try rows.map { try $0.json("item") })
        }
    }
}
