/// A card network, recognized by the first digits of a number.
package enum CardIssuer: String, Sendable, Codable {
    case visa, mastercard, amex, discover, diners, jcb, unionpay, maestro, mir, rupay, elo, troy

    /// The ranges of the first four digits. The first match applies.
    private static let ranges: [(ClosedRange<Int>, CardIssuer)] = [
        (4000...4999, .visa), (5100...5599, .mastercard), (2221...2720, .mastercard), (3400...3499, .amex),
        (3700...3799, .amex), (6011...6011, .discover), (6440...6599, .discover), (3000...3059, .diners),
        (3095...3095, .diners), (3600...3699, .diners), (3800...3999, .diners), (3528...3589, .jcb),
        (6200...6299, .unionpay), (8100...8171, .unionpay), (5018...5018, .maestro), (5020...5020, .maestro),
        (5038...5038, .maestro), (5893...5893, .maestro), (6304...6304, .maestro), (6759...6763, .maestro),
        (2200...2204, .mir), (5085...5089, .rupay), (6060...6085, .rupay), (5066...5067, .elo), (5090...5099, .elo),
        (6362...6363, .elo), (9792...9792, .troy),
    ]

    package static let lengths = 13...19

    package init?(firstFour: Int) {
        guard let issuer = Self.ranges.first(where: { $0.0.contains(firstFour) })?.1 else { return nil }
        self = issuer
    }

    init?(start digits: [UInt8]) { self.init(firstFour: digits.prefix(4).reduce(0) { $0 * 10 + Int($1) }) }

    package var codeLength: Int { self == .amex ? 4 : 3 }

    /// The Luhn check of ISO/IEC 7812-1.
    package static func hasCheckDigit(_ digits: [UInt8]) -> Bool {
        digits.reversed().enumerated().reduce(0) { $0 + luhnTerm($1.element, isDoubled: $1.offset % 2 == 1) } % 10 == 0
    }

    static func luhnTerm(_ digit: UInt8, isDoubled: Bool) -> Int {
        let value = Int(digit) * (isDoubled ? 2 : 1)
        return value / 10 + value % 10
    }

    func issues(length: Int) -> Bool {
        switch self {
        case .visa: length == 13 || length == 16 || length == 19
        case .amex: length == 15
        case .diners: length == 14 || length == 16
        case .discover, .jcb, .mir: length == 16 || length == 19
        case .unionpay: (16...19).contains(length)
        case .maestro: Self.lengths.contains(length)
        case .mastercard, .rupay, .elo, .troy: length == 16
        }
    }
}
