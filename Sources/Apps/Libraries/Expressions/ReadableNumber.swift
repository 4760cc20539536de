import Foundation
import JSONDocuments

/// Writes a number in a sentence, so that neither a reader nor a voice mistakes it.
package struct ReadableNumber: Sendable {
    /// Further decimals are the errors of binary arithmetic, as in `19.9 * 3`.
    private static let decimals = 8
    /// A call reads five or more digits in a row one by one.
    private static let groupedFrom = 10_000.0
    /// With these marks an SMS would need Unicode, and so twice as many parts.
    private static let plainMarks: [Character: Character] = ["\u{A0}": " ", "\u{202F}": " ", "’": "'", "−": "-"]
    private static let currencies = Set(Locale.commonISOCurrencyCodes)
    private static let currencyNames: Set = ["euro", "euros", "dollar", "dollars", "dólares", "franken", "francs"]

    private let locale: Locale

    /// - Parameter language: a tag such as `de-CH`; English if it is nil.
    package init(language: String?) {
        var components = Locale.Components(identifier: language ?? "en")
        components.numberingSystem = "latn"
        locale = Locale(components: components)
    }

    /// Groups the thousands.
    package func text(of number: Decimal, decimals: Int) -> String {
        text(of: number, in: Decimal.FormatStyle(locale: locale).precision(.fractionLength(decimals)))
    }

    /// Gives a fraction the language's decimal mark, and an amount beside a currency also two decimals and groups.
    /// Other values stay as they are: a whole number can be a year, and a number in a link is for a program.
    package func text(of value: JSONValue, after before: String = "", before after: String = "") -> String {
        let plain = TextTemplate.text(of: value)
        guard let number = value.number, abs(number) < 1e15, let exact = Decimal(string: plain),
            !before.reversed().prefix(while: { !$0.isWhitespace }).contains("/")
        else { return plain }
        let isAmount = Self.startsWithCurrency(after) || Self.endsWithCurrency(before)
        let decimals = min(Self.decimals, max(2, 15 - String(Int64(abs(number))).count))
        let least = isAmount && abs(number - number.rounded()) > 1e-8 ? 2 : 0
        let style = Decimal.FormatStyle(locale: locale).precision(.fractionLength(least...decimals))
        return text(of: exact, in: style.grouping(isAmount && abs(number) >= Self.groupedFrom ? .automatic : .never))
    }

    private func text(of number: Decimal, in style: Decimal.FormatStyle) -> String {
        String(number.formatted(style).map { Self.plainMarks[$0] ?? $0 })
    }

    private static func startsWithCurrency(_ text: String) -> Bool {
        let rest = text.drop(while: \.isWhitespace)
        let word = String(rest.prefix(while: \.isLetter))
        return rest.first?.isCurrencySymbol == true || currencies.contains(word)
            || currencyNames.contains(word.lowercased())
    }

    private static func endsWithCurrency(_ text: String) -> Bool {
        let rest = text.reversed().drop(while: \.isWhitespace)
        return rest.first?.isCurrencySymbol == true
            || currencies.contains(String(rest.prefix(while: \.isLetter).reversed()))
    }
}
