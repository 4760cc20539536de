import Payments
import Testing

struct GatewayUnitTests {
    private static let adyen = "https://abc-checkout-live.adyenpayments.com/checkout/v71"
    private static let checkout = "https://abcdefgh.api.checkout.com"

    private func minor(_ amount: String, _ currency: String, at url: String, rest: String = "") throws -> Int? {
        let charge = #""charge": {"approved": "status == 200", "declined": "status == 402"}"#
        let application: PaymentApplication = try document(
            #""currency": "\#(currency)", "url": "\#(url)", "rest": {\#(rest) \#(charge)}"#)
        return application.money(typed: amount)?.minor
    }

    @Test(
        arguments: [
            (adyen, "IDR", "150000", 150_000), (adyen, "IDR", "150000.50", nil), (adyen, "CVE", "500", 500),
            (adyen, "CLP", "5000", 500_000), (adyen, "ISK", "2790", 279_000), (adyen, "ISK", "27.90", nil),
            (adyen, "KWD", "12.345", 12_345), (checkout, "CLP", "5000", 500_000), (checkout, "ISK", "2790", 2_790),
            (checkout, "IDR", "150000", 15_000_000), (checkout, "KWD", "12.345", nil), (checkout, "IQD", "5", 5_000),
            ("https://notadyen.com", "IDR", "150000", 15_000_000), ("https://notadyen.com", "CLP", "5000", 5_000),
        ] as [(String, String, String, Int?)])
    func `each gateway gets an amount in its own unit`(
        url: String, currency: String, amount: String, expected: Int?
    ) throws {
        #expect(try minor(amount, currency, at: url) == expected)
    }

    @Test func `decimals that an administrator has corrected are not corrected twice`() throws {
        #expect(try minor("5000", "CLP", at: Self.adyen, rest: #""decimals": 2,"#) == 500_000)
        #expect(try minor("5000", "IDR", at: Self.adyen, rest: #""decimals": 0,"#) == 5_000)
    }
}
