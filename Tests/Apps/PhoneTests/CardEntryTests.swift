import AppCore
import FlowEngine
import Foundation
import JSONDocuments
import Localization
import Payments
import Primitives
import Testing

private let visa = "4242424242424242"
/// In January 2027.
private let now = Date(timeIntervalSince1970: 1_800_000_000)

private func entry(due: String? = "25.00", _ fields: String = "") throws -> CardEntry {
    let json = try JSONParser.parse(Array(#"{\#(fields) "name": "Shop", "currency": "EUR"}"#.utf8))
    return CardEntry(
        try PaymentApplication(json: json), due: due.flatMap { Money($0, currency: "EUR", unit: .stripe("EUR")) },
        language: .english,
        now: now)
}

extension CardEntry.Question {
    fileprivate var english: [String] {
        (texts + [confirmation].compactMap(\.self)).flatMap(\.parts).map { $0.text(from: .shipped, in: .english) }
    }
}

extension CardEntry {
    /// Returns the first text of the step after the last keys.
    fileprivate mutating func type(_ answers: String?...) -> String {
        switch answers.map({ take($0) }).last {
        case .ask(let question): question.english[0]
        case let other: "\(other ?? opening)"
        }
    }
}

struct CardEntryTests {
    @Test func `only a refused field is entered again`() throws {
        var card = try entry()
        #expect(card.type(visa, "1", "0130", "2").contains("expiry date"))
        #expect(card.type("0230", "1", "123", "1") == "complete")
        #expect(card.values == [.number: visa, .expiry: "0230", .code: "123"])
    }

    @Test(arguments: [
        ("4242424242424241", "That is not a valid card number."), ("", "That is not a valid card number."),
        ("6011111111111117", "We do not accept that type of card."), ("378282246310005", "You entered:"),
    ])
    func `a card number is checked`(number: String, reply: String) throws {
        var card = try entry()
        #expect(card.type(number) == reply)
    }

    @Test(arguments: [
        ("0127", "You entered:"), ("1226", "That card has expired."), ("1330", "That is not a valid date."),
    ])
    func `a card is valid through its last month`(date: String, reply: String) throws {
        var card = try entry()
        #expect(card.type(visa, "1", date) == reply)
    }

    @Test func `a part payment lies between the minimum and the amount due`() throws {
        var card = try entry(#""allowsPartPayment": true, "minimumAmount": "10","#)
        #expect(card.type("5").hasPrefix("The minimum is 10.00"))
        #expect(card.type("25.01") == "That is more than the amount due.")
        #expect(card.type("", "1").contains("card number"))
        #expect(card.amount?.minor == 2_500)
    }

    @Test func `random keys end the dialog, and no text has two digits of the card`() throws {
        var random = SeededRandom(seed: 2)
        let answers = [visa, "0130", "123", "1", "1", "2", "", ".", "99", nil]
        for _ in 0..<300 {
            var card = try entry()
            var (step, turns) = (card.opening, 0)
            while case .ask(let question) = step, turns < 100 {
                #expect(!question.english.contains { $0.contains("42") || $0.contains("30") || $0.contains("12") })
                (step, turns) = (card.take(answers.randomElement(using: &random) ?? nil), turns + 1)
            }
            #expect(step == .exhausted || (step == .complete && card.values[.number] == visa))
        }
    }

    @Test(arguments: [
        ("12", "EUR", "12.00"), ("0.5", "EUR", "0.50"), ("12,34", "EUR", "12.34"), ("500.00", "JPY", "500"),
        ("1,000", "EUR", nil), ("0", "EUR", nil), ("-1", "EUR", nil), ("1.5", "JPY", nil),
        ("1000000", "IDR", "1000000.00"), ("1000000000000", "EUR", nil),
    ])
    func `an amount is exact or refused`(text: String, currency: String, expected: String?) {
        #expect(Money(text, currency: currency, unit: .stripe(currency))?.text == expected)
    }

    @Test(arguments: [
        ("12.50", "EUR", "en-GB", "12.50 Euro"), ("12.50", "EUR", "de", "12,50 Euro"), ("12", "EUR", "fr", "12 euros"),
        ("1", "EUR", "es", "1 euro"), ("12000", "EUR", "de", "12.000 Euro"), ("12.50", "EUR", "ar-EG", "12.50 يورو"),
    ])
    func `an amount is spoken in the caller's language`(
        text: String, currency: String, tag: String, said: String
    ) throws {
        #expect(
            Money(text, currency: currency, unit: .stripe(currency))?.spoken(in: try #require(LanguageTag(tag))) == said
        )
    }
}
