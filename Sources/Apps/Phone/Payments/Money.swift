import Foundation
import Localization

/// A positive amount.
package struct Money: Equatable, Sendable {
    /// In the gateway's unit.
    package let minor: Int
    package let currency: String
    private let unit: GatewayUnit

    /// Reads `12`, `12.5` or `12.50`, with up to 12 digits before the point. Each gateway checks its own maximum.
    package init?(_ text: String, currency: String, unit: GatewayUnit) {
        let decimals = unit.decimals
        guard let match = text.wholeMatch(of: /\s*([0-9]{1,12})(?:[.,]([0-9]{0,3}))?\s*/) else { return nil }
        let fraction = String(match.2 ?? "")
        // 1,000 could be a thousand.
        guard fraction.count <= max(decimals, 2), fraction.dropFirst(decimals).allSatisfy({ $0 == "0" }),
            let written = Int(match.1 + (fraction + "000").prefix(decimals))
        else { return nil }
        self.init(minor: written * unit.scale, currency: currency, unit: unit)
    }

    /// Also reads separators of thousands, the currency's sign or code, and the digits of other scripts.
    package init?(typed text: String, currency: String, unit: GatewayUnit) {
        guard let plain = Self.plain(text, currency: currency, decimals: unit.decimals) else { return nil }
        self.init(plain, currency: currency, unit: unit)
    }

    /// Takes an amount as a gateway reports it.
    init?(minor: Int, currency: String, unit: GatewayUnit) {
        guard minor > 0, minor.isMultiple(of: unit.step) else { return nil }
        self.minor = minor
        self.currency = currency
        self.unit = unit
    }

    private var decimals: Int { unit.decimals }

    /// As in `12.50`.
    package var text: String {
        let written = "\(minor / unit.scale)"
        let digits = String(repeating: "0", count: max(0, decimals + 1 - written.count)) + written
        return decimals == 0 ? digits : "\(digits.dropLast(decimals)).\(digits.suffix(decimals))"
    }

    /// As in "12.50 Euro" in English, and "12,50 euros" in French.
    package func spoken(in language: LanguageTag) -> String {
        guard language.base != "en", let value = Decimal(string: text) else {
            return "\(text) \(Locale(identifier: "en_GB").localizedString(forCurrencyCode: currency) ?? currency)"
        }
        let isWhole = text.suffix(decimals).allSatisfy { $0 == "0" }
        // In Swiss French, Foundation writes the currency twice: "€ 1,98 euro".
        let tag = language.text == "fr-CH" ? language.base : language.text
        let style = Decimal.FormatStyle.Currency(code: currency, locale: Locale(identifier: "\(tag)-u-nu-latn"))
        return value.formatted(style.presentation(.fullName).precision(.fractionLength(isWhole ? 0 : decimals)))
    }
}
