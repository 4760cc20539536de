/// The shape of a code, such as `ORD-######`: `#` is a digit, `@` a letter and `*` either. Other letters and digits
/// stand for themselves. Case does not matter, nor do single spaces and punctuation between the characters.
package struct TextFormat: Sendable {
    package struct Match: Sendable {
        /// In the text's characters.
        package let range: Range<Int>
        /// In capitals, with the format's own punctuation.
        package let value: String
    }

    private static let placeholders = "#@*"
    private let format: [Character]

    package init(_ format: String) { self.format = Array(format.uppercased()) }

    package var hasPlaceholder: Bool { format.contains(where: Self.placeholders.contains) }

    /// Returns the matches that are not part of a longer word or number.
    package func matches(in text: [Character]) -> [Match] {
        var matches = [Match]()
        var start = 0
        while start < text.count {
            let isBoundary = Self.isSignificant(text[start]) && (start == 0 || !Self.isSignificant(text[start - 1]))
            if isBoundary, let match = match(text, at: start) {
                matches.append(match)
                start = match.range.upperBound
            } else {
                start += 1
            }
        }
        return matches
    }

    private func match(_ text: [Character], at start: Int) -> Match? {
        var position = start
        var value = ""
        var hasDigit = false
        var followsPunctuation = false
        for expected in format {
            guard Self.isSignificant(expected) || Self.placeholders.contains(expected) else {
                value.append(expected)
                followsPunctuation = true
                continue
            }
            if position > start, position + 1 < text.count, " -./".contains(text[position]) {
                // Without this rule, any few short words would match a format of letters.
                if followsPunctuation || text[position + 1].isWholeNumber { position += 1 }
            }
            guard position < text.count, Self.accepts(text[position], for: expected) else { return nil }
            hasDigit = hasDigit || text[position].isWholeNumber
            value += text[position].wholeNumberValue.map { "\($0)" } ?? text[position].uppercased()
            position = position + 1
            followsPunctuation = false
        }
        guard position > start, position == text.count || !Self.isSignificant(text[position]) else { return nil }
        // An ordinary word is no code.
        let isCode =
            hasDigit || !text[start..<position].contains(where: \.isLowercase) || position - start == text.count
        return isCode ? Match(range: start..<position, value: value) : nil
    }

    private static func isSignificant(_ character: Character) -> Bool { character.isLetter || character.isWholeNumber }

    private static func accepts(_ character: Character, for expected: Character) -> Bool {
        switch expected {
        case "#": character.isWholeNumber
        case "@": character.isLetter
        case "*": isSignificant(character)
        default: character.uppercased() == String(expected)
        }
    }
}
