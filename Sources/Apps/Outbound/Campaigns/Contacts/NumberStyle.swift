import Foundation
import Localization
import PhoneNumbers

/// The way in which one recipient reads the values of a list's number columns.
package struct NumberStyle: Sendable {
    /// With these marks an SMS would need Unicode, and so twice as many parts.
    private static let plainMarks: [Character: Character] = ["\u{A0}": " ", "\u{202F}": " ", "’": "'", "−": "-"]

    let columns: [String]
    /// That of the text. Without it, the country's usual language applies.
    package var language: LanguageTag?
    private let country: String?

    /// - Parameter country: applies unless the address is a phone number.
    package init(for candidate: Candidate, at address: String, country: String?) {
        columns = candidate.list?.names(of: .number) ?? []
        self.country = columns.isEmpty ? nil : (try? PhoneNumber(address))?.country ?? country
    }

    /// Keeps the written decimals. A whole number stays as it is, because it can be a year or an order's number.
    func text(of stored: String) -> String {
        guard let point = stored.firstIndex(of: "."), stored.allSatisfy({ $0.isNumber || ".-".contains($0) }),
            let number = Decimal(string: stored), let locale
        else { return stored }
        let style = Decimal.FormatStyle(locale: locale).precision(.fractionLength(stored[point...].count - 1))
        return String(number.formatted(style).map { Self.plainMarks[$0] ?? $0 })
    }

    /// A country refines only its own language: an English voice would misread a German amount.
    private var locale: Locale? {
        let usual = country.map { Locale.Language(identifier: "und-\($0)").maximalIdentifier }
        let isUsual = language.map { usual?.hasPrefix("\($0)-") == true } ?? true
        guard let identifier = isUsual ? usual : language?.text else { return nil }
        var components = Locale.Components(identifier: identifier)
        components.numberingSystem = "latn"
        return Locale(components: components)
    }
}
