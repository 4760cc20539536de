import Foundation
import Tables

extension ImportRow {
    /// ISO 639-1 codes by the keys of their languages' own, English, German, French and Spanish names.
    private static let languages: [String: String] = {
        var codes: [String: String] = [:]
        for code in Locale.LanguageCode.isoLanguageCodes.map(\.identifier) where code.count == 2 {
            for locale in [code, "es", "fr", "de", "en"] {
                let name = Locale(identifier: locale).localizedString(forLanguageCode: code) ?? code
                for key in CellLabel.keys(of: name) { codes[key] = code }
            }
        }
        return codes
    }()

    /// Returns the code for a language's name, as `de` for “Deutsch”, and any other text as it is.
    package mutating func language(_ text: String, at column: Int) -> String {
        let keys = text.count > 3 ? CellLabel.keys(of: text).sorted() : []
        guard let code = keys.compactMap({ Self.languages[$0] }).first else { return text }
        warn("languageCode", "Languages are stored as codes, such as de.", column: column)
        return code
    }
}
