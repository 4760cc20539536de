import AppCore

package enum CardBrand: String, Choice {
    case visa, mastercard, amex, discover, diners, jcb, unionpay

    /// The ranges of the first four digits that the networks publish.
    private static let ranges: [(ClosedRange<Int>, CardBrand)] = [
        (4000...4999, .visa), (5100...5599, .mastercard), (2221...2720, .mastercard), (3400...3499, .amex),
        (3700...3799, .amex), (6011...6011, .discover), (6440...6599, .discover), (3000...3059, .diners),
        (3600...3699, .diners), (3800...3999, .diners), (3528...3589, .jcb), (6200...6299, .unionpay),
    ]

    package init?(number: String) {
        guard let start = Int(number.prefix(4)), let brand = Self.ranges.first(where: { $0.0.contains(start) })?.1
        else {
            return nil
        }
        self = brand
    }

    var codeLength: Int { self == .amex ? 4 : 3 }

    /// Checks the length and the Luhn check digit.
    package static func isValid(number: String) -> Bool {
        let digits = number.compactMap(\.wholeNumberValue)
        let sum = digits.reversed().enumerated().map { $0 % 2 == 0 ? $1 : 2 * $1 % 10 + $1 / 5 }.reduce(0, +)
        return digits.count == number.count && (13...19).contains(digits.count) && sum % 10 == 0
    }
}
