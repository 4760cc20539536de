import AppCore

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
            ItemList(try await PaymentStore(call.services).statistics(in: QueryPeriod(call), for: user))
        }
    }
}
