import CardNumbers
import Primitives
import Testing

struct CardMaskPropertyTests {
    private static let issuers = [
        ("4", 16), ("4", 19), ("51", 16), ("2300", 16), ("37", 15), ("6011", 16), ("3530", 16),
    ]
    private static let separators = ["", " ", "-", "  ", " - ", ".", "\u{A0}"]
    private static let zeros: [UInt32] = [0x30, 0x30, 0x660, 0x6F0, 0x966, 0xFF10]

    private let mask = CardMask()
    private var random = SeededRandom(seed: 89)

    private mutating func one<Element>(of choices: [Element]) -> Element {
        choices[Int.random(in: choices.indices, using: &random)]
    }

    private mutating func digits(_ count: Int) -> String { (0..<count).map { _ in "\(random.pick(0...9))" }.joined() }

    /// Computes the check digit independently of the code under test.
    private mutating func card(wrongBy error: Int = 0) -> String {
        let (prefix, length) = one(of: Self.issuers)
        let body = prefix + digits(length - prefix.count - 1)
        let doubled = [0, 2, 4, 6, 8, 1, 3, 5, 7, 9]
        let sum = body.reversed().compactMap(\.wholeNumberValue).enumerated().map { $0 % 2 == 0 ? doubled[$1] : $1 }
        return body + "\((sum.reduce(0, +) * 9 + error) % 10)"
    }

    private func grouped(_ digits: String, by separator: String) -> String {
        digits.enumerated().map { ($0 > 0 && $0 % 4 == 0 ? separator : "") + String($1) }.joined()
    }

    @Test mutating func `at most four digits of a card remain, and none of its code`() {
        for _ in 0..<3_000 {
            let zero = one(of: Self.zeros)
            let written = grouped(card(), by: one(of: Self.separators)).unicodeScalars.map {
                ("0"..."9").contains($0) ? Unicode.Scalar(zero + $0.value - 0x30) ?? $0 : $0
            }
            let code = one(of: ["", " cvv \(digits(3))", ", CVC: \(digits(3))", " \(digits(3))"])
            let text = one(of: ["", "Hi, it is ", "("]) + String(String.UnicodeScalarView(written)) + code
            let masked = mask.text(text)
            #expect(masked.count(where: \.isNumber) <= 4 && masked.contains("•••• "), "\(text)")
            #expect(mask.text(masked) == masked, "\(text)")
        }
    }

    @Test mutating func `a bare group of four before or after a card does not save it`() {
        for _ in 0..<3_000 {
            let (number, other) = (grouped(card(), by: " "), digits(4))
            let text = one(of: ["\(other) \(number)", "\(number) \(other)"])
            let remaining = mask.text(text).split(separator: " ").filter { $0.allSatisfy(\.isNumber) }
            #expect(remaining.count <= 2, "\(text)")
        }
    }

    @Test mutating func `wrong check digits, tracking numbers, phone numbers and IBANs stay`() {
        for _ in 0..<3_000 {
            let account = digits(18)
            let remainder = (account + "131400").compactMap(\.wholeNumberValue).reduce(0) { ($0 * 10 + $1) % 97 }
            let separator = one(of: ["", " "])
            let texts = [
                card(wrongBy: Int(random.pick(1...9))), grouped("94" + digits(20), by: separator),
                grouped("DE\(String("\(198 - remainder)".suffix(2)))\(account)", by: separator),
                "+" + grouped("49" + digits(Int(random.pick(9...13))), by: separator),
                "\(one(of: ["114", "302", "402"]))-\(digits(7))-\(digits(7))",
            ]
            for text in texts { #expect(mask.text(text) == text) }
        }
    }

    @Test mutating func `no text grows, and none without a card changes`() {
        let pieces = [
            "4111", "1111", "12", "/", "123", " ", "-", "\n", "cvv", "•••• ", "<b>", "&#", ";", "<", "٣", "\u{200B}",
            "+",
        ]
        for _ in 0..<5_000 {
            let text = (0..<random.pick(0...24)).map { _ in one(of: pieces) }.joined()
            for masked in [mask.text(text), mask.text(text, beside: .card), mask.html(text)] {
                #expect(masked.unicodeScalars.count <= text.unicodeScalars.count, "\(text)")
            }
            if !mask.hasCard(text), !text.contains("•") { #expect(mask.text(text) == text) }
        }
    }
}
