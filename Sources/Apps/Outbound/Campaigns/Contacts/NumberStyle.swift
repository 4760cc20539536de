import Expressions
import Foundation
import Localization
import PhoneNumbers

/// The way in which one recipient reads the values of a list's number columns.
package struct NumberStyle: Sendable {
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
            let number = Decimal(string: stored), let writer
        else { return stored }
        return writer.text(of: number, decimals: stored[point...].count - 1)
    }

    /// A country refines only its own language: an English voice would misread a German amount.
    private var writer: ReadableNumber? {
        let usual = country.map { Locale.Language(identifier: "und-\($0)").maximalIdentifier }
        let isUsual = language.map { usual?.hasPrefix("\($0)-") == true } ?? true
        return (isUsual ? usual : language?.text).map { ReadableNumber(language: $0) }
    }
}
