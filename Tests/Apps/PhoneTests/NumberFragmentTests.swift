import Foundation
import Localization
import Payments
import PhoneSetup
import Primitives
import Testing

private func finder(_ tag: String, _ currencies: [String] = ["EUR", "GBP", "USD", "JPY", "KWD"]) throws -> ValueFinder {
    ValueFinder(NumberGrammar(try #require(LanguageTag(tag)), currencies: currencies))
}

extension ValueFinder {
    /// Returns the words, with texts that no fragment speaks in brackets.
    fileprivate func words(of sentence: String) -> String? {
        pieces(of: sentence, withNumbers: true)?.map { piece in
            switch piece {
            case .text(let text): "[\(text)]"
            case .value(let fragments): fragments.map(\.text).joined(separator: " ")
            }
        }.joined(separator: " ")
    }
}

struct NumberFragmentTests {
    private static let spoken: [(String, String, String)] = [
        ("en", "You owe £1,205.01 today.", "[You owe] one thousand two hundred and five pounds and one penny [today.]"),
        ("en-US", "$101.5", "one hundred one dollars and fifty cents"), ("en", "EUR 0.99", "ninety-nine cents"),
        ("en", "1.250 KWD", "one dinar and two hundred and fifty fils"), ("en", "¥1,000", "one thousand yen"),
        ("en", "Order 00712", "[Order] zero zero seven one two"), ("en", "2005", "two thousand and five"),
        ("es", "21,01 €", "veintiún euros con un céntimo"), ("es", "100 euros", "cien euros"),
        ("es", "101 euros", "ciento un euros"), ("es", "531 GBP", "quinientas treinta y una libras"),
        ("es", "1.000 €", "mil euros"), ("es", "1.000.000 €", "un millón de euros"),
        ("es", "231.231", "doscientos treinta y un mil doscientos treinta y uno"),
        ("es", "21000000 USD", "veintiún millones de dólares"), ("es", "200.000 GBP", "doscientas mil libras"),
        ("fr", "1 024,80 €", "mille vingt-quatre euros et quatre-vingts centimes"), ("fr", "0 €", "zéro euro"),
        ("fr", "81 GBP", "quatre-vingt-une livres"), ("fr", "2 000 000 €", "deux millions d’euros"),
        ("fr-CH", "90 €", "nonante euros"), ("de", "1,01 €", "ein Euro und ein Cent"), ("de", "1", "eins"),
        ("de", "12.000 Euro", "zwölf tausend Euro"), ("de", "49.9 EUR", "neunundvierzig Euro und neunzig Cent"),
        ("de", "1.000.021 €", "eine Million einundzwanzig Euro"), ("pt", "17", "dezessete"),
    ]

    @Test(arguments: spoken) func `a value follows its grammar`(tag: String, text: String, words: String) throws {
        #expect(try finder(tag).words(of: text) == words)
    }

    @Test(arguments: [
        "-5 €", "€-5", "5 € -", "(5 €)", "−€5", "$5 million", "$5k", "A$5", "€.50", "1.000 EUR", "1.5 JPY", "5 %",
        "3rd", "12:30", "1/2", "5-10 €", "2.5", "1000000000 €", "1,23,456 €",
    ])
    func `a value that fragments could change is left to the voice`(text: String) throws {
        #expect(try finder("en").words(of: text) == nil)
    }

    @Test func `a sign that two currencies share is left to the voice`() throws {
        #expect(try finder("de", ["DKK", "SEK"]).words(of: "5 kr") == "fünf [kr]")
    }

    @Test func `an amount with a missing fragment is not spoken in part`() throws {
        #expect(try finder("en").pieces(of: "149.90 EUR", withNumbers: false) { $0.id != "100" } == nil)
    }

    @Test(arguments: ["en", "en-US", "es", "es-MX", "fr", "fr-CH", "de", "de-CH"])
    func `every amount of a payment is found, and needs only listed fragments`(tag: String) throws {
        let finder = try finder(tag)
        let listed = finder.grammar.fragments
        #expect(Set(listed.map(\.id)).count == listed.count)
        var random = SeededRandom(seed: 8)
        var amounts: [[NumberGrammar.Fragment]: String] = [:]
        for _ in 0..<150 {
            let code = try #require(["EUR", "GBP", "USD", "JPY", "KWD"].randomElement(using: &random))
            let decimals = GatewayUnit.iso(code).decimals
            let whole = Int.random(
                in: 1...[2, 200, 99_999, 999_999_999][Int.random(in: 0...3, using: &random)], using: &random)
            let fraction = String("\(Int.random(in: 1_000...1_999, using: &random))".suffix(decimals))
            let money = try #require(Money("\(whole).\(fraction)", currency: code, unit: .iso(code)))
            let text = money.spoken(in: try #require(LanguageTag(tag)))
            let pieces = finder.pieces(of: text, withNumbers: false)
            guard pieces?.count == 1, case .value(let fragments) = pieces?.first else {
                Issue.record("\(text) is not found")
                continue
            }
            #expect(Set(fragments).isSubset(of: listed), "\(text)")
            #expect(amounts.updateValue(text, forKey: fragments) ?? text == text)
        }
    }
}
