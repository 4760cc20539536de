import Payments
import Testing

struct TypedAmountTests {
    private static let read: [(String, String, String)] = [
        ("49,9", "EUR", "49.90"), ("€ 1.234,50", "EUR", "1234.50"), ("1,234.50 eur", "EUR", "1234.50"),
        ("1\u{202F}234,50 €", "EUR", "1234.50"), ("CHF 1'250.-", "CHF", "1250.00"), ("49,-", "EUR", "49.00"),
        ("$.99", "USD", "0.99"), ("1,234,567", "USD", "1234567.00"), ("₹1,23,456.78", "INR", "123456.78"),
        ("¥1,000", "JPY", "1000"), ("１２００円", "JPY", "1200"), ("500.00", "JPY", "500"), ("1.250", "KWD", "1.250"),
        ("١٢٫٣٤٥", "KWD", "12.345"), ("0,125", "BHD", "0.125"), ("1,250.125", "KWD", "1250.125"),
        ("5", "IQD", "5.000"), ("1500", "ISK", "1500"), ("49.9000", "EUR", "49.90"),
        ("59.699999999999996", "EUR", "59.70"), ("0.30000000000000004", "EUR", "0.30"), ("1200.0000", "JPY", "1200"),
    ]
    private static let refused: [(String, String)] = [
        ("1,000", "EUR"), ("1.000", "EUR"), ("1.000", "JPY"), ("1,250", "KWD"), ("12.345", "EUR"), ("10.50", "JPY"),
        ("$10", "EUR"), ("10 USD", "EUR"), ("-5", "EUR"), ("5-", "EUR"), ("(5)", "EUR"), ("0", "EUR"), ("", "EUR"),
        ("12 50", "EUR"), ("1,23.50", "EUR"), ("1.2.3", "EUR"), ("1e3", "EUR"), ("5k", "EUR"), ("½", "EUR"),
        ("4242 4242 4242 4242", "EUR"), ("23.7881", "EUR"), ("1,0000", "JPY"), ("0.0000", "EUR"),
    ]

    @Test(arguments: read) func `an amount is read as people type it`(text: String, code: String, expected: String) {
        #expect(Money(typed: text, currency: code, unit: .iso(code))?.text == expected)
    }

    @Test(arguments: refused) func `a doubtful amount is refused`(text: String, code: String) {
        #expect(Money(typed: text, currency: code, unit: .iso(code)) == nil)
    }
}
