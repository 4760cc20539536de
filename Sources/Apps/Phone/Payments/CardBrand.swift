import AppCore
import CardNumbers

package enum CardBrand: String, Choice {
    case visa, mastercard, amex, discover, diners, jcb, unionpay

    package init?(number: String) {
        guard let issuer = Int(number.prefix(4)).flatMap(CardIssuer.init(firstFour:)) else { return nil }
        self.init(rawValue: issuer.rawValue)
    }

    var codeLength: Int { self == .amex ? 4 : 3 }

    /// Checks the length and the Luhn check digit.
    package static func isValid(number: String) -> Bool {
        let digits = number.compactMap { UInt8(String($0)) }
        return digits.count == number.count && CardIssuer.lengths.contains(digits.count)
            && CardIssuer.hasCheckDigit(digits)
    }
}
