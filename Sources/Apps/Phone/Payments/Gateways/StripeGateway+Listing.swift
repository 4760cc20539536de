import AppCore
import Foundation
import JSONDocuments

/// Reads an application's charges back from Stripe. Unlike its search, its list does not lag.
extension StripeGateway {
    struct ListedCharge {
        let key: String
        /// The payment as it was after this charge.
        let payment: Payment
        let division: String
    }

    private static let pageSize = 100
    private static let pageBytes = 4 << 20

    /// Returns a page of the charges of a period, newest first, or nil if Stripe does not respond with one.
    /// - Parameter id: that of the application. Its account can have other charges too.
    func charges(
        of id: String, from start: Date, to end: Date, after cursor: String?
    ) async -> (charges: [ListedCharge], next: String?)? {
        let fields: [String: String?] = [
            "created[gte]": "\(Int(start.timeIntervalSince1970))", "created[lte]": "\(Int(end.timeIntervalSince1970))",
            "limit": "\(Self.pageSize)", "expand[]": "data.payment_method", "starting_after": cursor,
        ]
        let query = FormEncoding.encode(fields.compactMapValues { $0 })
        var request = OutboundClient.Request("GET", url(of: "payment_intents?\(query)"), headers: headers, body: nil)
        request.responseLimit = Self.pageBytes
        guard let response = try? await outbound.send(request, within: .seconds(application.timeoutSeconds)),
            response.status == 200, let page = try? JSONParser.parse(response.body), let intents = page["data"]?.list,
            let hasMore = page["has_more"]?.flag
        else { return nil }
        let next = hasMore ? intents.last?["id"]?.text : nil
        guard !hasMore || (next?.isIdentifier == true && next != cursor) else { return nil }
        return (intents.compactMap { listed($0, of: id) }, next)
    }

    /// Returns nil for a charge that is not this application's. Release 5f47f1c named no application or division.
    private func listed(_ intent: JSONValue, of id: String) -> ListedCharge? {
        func metadata(_ name: String) -> String? {
            intent["metadata"]?[name]?.text.map { String($0.filter { $0 != "\0" }.prefix(200)) }
        }
        guard let key = metadata("payment"), let parts = key.wholeMatch(of: /(.+)-([0-9]{1,2})/),
            let declines = Int(parts.2), let currency = intent["currency"]?.text?.uppercased(),
            metadata("application").map({ $0 == id }) ?? (currency == application.currency),
            let minor = intent["amount"]?.integer,
            let amount = Money(minor: Int(minor), currency: currency, unit: .stripe(currency)),
            let created = intent["created"]?.integer
        else { return nil }
        var payment = Payment(
            id: String(parts.1), application: id, agent: metadata("agent"), state: .unknown, currency: currency,
            amount: amount.text, reference: metadata("reference"), declines: declines,
            startedAt: Date(timeIntervalSince1970: Double(created)))
        payment.card = intent["payment_method"]?["card"]?["last4"]?.text.flatMap {
            $0.fits(pattern: "[0-9]{4}") ? $0 : nil
        }
        switch Self.outcome(of: intent) {
        case .paid(let transaction):
            payment.state = .paid
            payment.transaction = payment.storable(transaction)
        case .declined:
            payment.state = .declined
            payment.declines += 1
            payment.card = nil
        case .unknown, .failed: break
        }
        return ListedCharge(key: key, payment: payment, division: metadata("division") ?? application.division ?? "")
    }
}
