import Foundation

/// A text that is prepared for many keyword searches.
package struct SearchableText {
    private let scalars: [Unicode.Scalar]

    package init(_ text: String) {
        let words = text.lowercased().precomposedStringWithCanonicalMapping.unicodeScalars.split(
            whereSeparator: \.properties.isWhitespace)
        scalars = Array(words.joined(separator: [" "]))
    }

    /// Whether the text contains the word or phrase, in any case and not as part of a longer word.
    package func mentions(_ phrase: String) -> Bool {
        let wanted = SearchableText(phrase).scalars
        guard let first = wanted.first, let last = wanted.last, wanted.count <= scalars.count else { return false }
        return (0...scalars.count - wanted.count).contains { start in
            scalars[start] == first && scalars[start...].starts(with: wanted) && !continues(first, at: start - 1)
                && !continues(last, at: start + wanted.count)
        }
    }

    private func continues(_ edge: Unicode.Scalar, at index: Int) -> Bool {
        scalars.indices.contains(index) && Self.isInSpacedWord(edge) && Self.isInSpacedWord(scalars[index])
    }

    /// Thai, Lao, Chinese and Japanese have no spaces between words, and Korean attaches particles to them.
    private static func isInSpacedWord(_ scalar: Unicode.Scalar) -> Bool {
        (scalar.properties.isAlphabetic || scalar.properties.numericType != nil)
            && !(0x0E00...0x0EFF).contains(scalar.value) && scalar.value < 0x2E80
    }
}
