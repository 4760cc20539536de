import Foundation

extension String {
    /// The plain forms of lowercase letters that Unicode does not decompose.
    package static let plainLetters: [Unicode.Scalar: String] = [
        "ß": "ss", "æ": "ae", "œ": "oe", "ø": "o", "ł": "l", "đ": "d", "ð": "d", "þ": "th", "ı": "i", "ħ": "h",
        "ς": "σ",
    ]
    /// Characters that differ between keyboards, such as the Arabic and the Persian one. A zero-width space separates words.
    private static let keyboardVariants: [Unicode.Scalar: String] = [
        "’": "'", "ʼ": "'", "\u{200B}": " ", "\u{671}": "\u{627}", "\u{629}": "\u{647}", "\u{649}": "\u{64A}",
        "\u{6CC}": "\u{64A}", "\u{6A9}": "\u{643}", "\u{640}": "",
    ]

    /// A form under which texts are equal if they differ only in case, accents, optional vowel marks, invisible
    /// characters, the width of their letters or the script of their digits.
    package var searchKey: String {
        guard utf8.contains(where: { $0 >= 0x80 }) else { return lowercased() }
        var key = ""
        for scalar in decomposedStringWithCompatibilityMapping.lowercased().unicodeScalars {
            if scalar.isASCII {
                key.unicodeScalars.append(scalar)
            } else if let replacement = Self.plainLetters[scalar] ?? Self.keyboardVariants[scalar] {
                key += replacement
            } else if scalar.properties.numericType == .decimal, let digit = scalar.properties.numericValue {
                key += String(Int(digit))
            } else if !Self.isOptional(scalar) {
                key.unicodeScalars.append(scalar)
            }
        }
        return key
    }

    /// The marks of the scripts after Arabic, such as Devanagari's vowel signs, are part of a word's spelling.
    private static func isOptional(_ scalar: Unicode.Scalar) -> Bool {
        scalar.properties.isDefaultIgnorableCodePoint
            || (scalar.value < 0x700 && scalar.properties.generalCategory == .nonspacingMark)
    }
}
