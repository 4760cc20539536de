import AppCore
import TermSearch

/// The part of a conversation that shows why it was found, or else its last message.
package struct Snippet: APIModel {
    package struct Part: APIModel {
        package static let schemaName = "SnippetPart"

        package var text: String
        package let isMatch: Bool
    }

    package static let schemaName = "SearchSnippet"
    package static let rules = ["parts": FieldRule(note: "Plain texts, to be shown one after the other.")]
    /// In characters: the text before the first match, and the whole.
    private static let lead = 50
    private static let length = 200

    package let kind: Passage.Kind
    package let parts: [Part]

    /// Takes the passage that matches the most clauses. Among equals it prefers people's words, and then the newest.
    package init?(of passages: [Passage], for query: TextQuery) {
        let ranks = passages.enumerated().map { index, passage in
            let words = query.clauses.isEmpty ? [] : Terms.words(of: passage.text)
            return (query.clauses.count { !$0.matches(in: words).isEmpty }, passage.kind.preference, index)
        }
        guard let (matches, preference, index) = ranks.max(by: <), matches > 0 || preference > 0 else {
            return nil
        }
        kind = passages[index].kind
        parts = Self.excerpt(of: Self.pieces(of: passages[index].text, for: query))
    }

    /// Splits a text into its words and the characters between them.
    private static func pieces(of text: String, for query: TextQuery) -> [Part] {
        var pieces: [String] = []
        var isInWord = false
        for character in text.split(whereSeparator: \.isWhitespace).joined(separator: " ") {
            let joins =
                (character.isLetter || character.isNumber || (isInWord && String(character).searchKey.isEmpty))
                && !character.unicodeScalars.contains(where: Terms.standsAlone)
            if joins, isInWord { pieces[pieces.count - 1].append(character) } else { pieces.append(String(character)) }
            isInWord = joins
        }
        let words = pieces.enumerated().flatMap { index, piece in Terms.words(of: piece).map { (index, $0) } }
        let texts = words.map(\.1)
        let matched = Set(query.clauses.flatMap { $0.matches(in: texts) }.map { words[$0].0 })
        return pieces.enumerated().map { Part(text: $1, isMatch: matched.contains($0)) }
    }

    private static func excerpt(of pieces: [Part]) -> [Part] {
        var start = pieces.firstIndex(where: \.isMatch) ?? 0
        var size = 0
        while start > 0, size + pieces[start - 1].text.count <= lead {
            start -= 1
            size += pieces[start].text.count
        }
        size = 0
        let shown = pieces[start...].prefix { piece in
            defer { size += piece.text.count }
            return size < length
        }
        let ellipsis = [Part(text: "…", isMatch: false)]
        let cut = shown.map { Part(text: String($0.text.prefix(length)), isMatch: $0.isMatch) }
        return ((start > 0 ? ellipsis : []) + cut + (shown.endIndex < pieces.count ? ellipsis : []))
            .reduce(into: []) { parts, piece in
                if parts.last?.isMatch == piece.isMatch {
                    parts[parts.count - 1].text += piece.text
                } else {
                    parts.append(piece)
                }
            }
    }
}
