import Database
import Foundation
import JSONDocuments
import TermSearch
import TextAnalysis

/// Reduces texts to search terms with PostgreSQL's stemmers and stop words.
package struct Stemmer {
    private static let configurations = [
        "ar": "arabic", "ca": "catalan", "da": "danish", "de": "german", "el": "greek", "en": "english",
        "es": "spanish",
        "fi": "finnish", "fr": "french", "hi": "hindi", "hu": "hungarian", "id": "indonesian", "it": "italian",
        "nl": "dutch", "no": "norwegian", "pt": "portuguese", "ro": "romanian", "ru": "russian", "sv": "swedish",
        "tr": "turkish", "cs": "simple", "he": "simple", "ko": "simple", "pl": "simple", "uk": "simple", "vi": "simple",
        "ja": "simple", "th": "simple", "zh": "simple",
    ]
    /// The ISO 639-1 codes of the languages that can be searched.
    static let languages = configurations.keys.sorted()
    package static let language = Schema.choice(languages)
    /// The previous release cannot read a document with one of these.
    package static let newLanguages: Set = ["ja", "th", "zh"]

    private static let raisedDigits = Set("⁰¹²³⁴⁵⁶⁷⁸⁹".unicodeScalars)

    private let language: String

    init(_ language: String) { self.language = language }

    /// Returns the language of a BCP 47 tag, if it can be searched.
    package static func language(ofTag tag: String) -> String? {
        let code = ArticleDraft.code(ofLanguage: tag)
        return configurations[code] == nil ? nil : code
    }

    /// Returns the terms of each text, with repetitions and in no particular order.
    func terms(of texts: [String], in database: some SQLExecutor) async throws -> [[String]] {
        let lists = texts.map { text in
            let words = words(of: text)
            return (words + words.flatMap(Code.parts) + compounds(in: text)).joined(separator: " ")
        }
        return zip(try await stems(of: lists, in: database), texts).map { $0 + UnspacedText($1).terms }
    }

    /// Returns without their hyphens the compounds that their parts would not find: codes such as E-1042, and words
    /// such as T-shirt, whose first letter alone is filler.
    private func compounds(in text: String) -> [String] {
        text.split(whereSeparator: \.isWhitespace).filter { $0.contains(where: Code.isHyphen) }.compactMap { compound in
            let parts = allWords(of: String(compound))
            guard (2...Code.partLimit).contains(parts.count) else { return nil }
            if Code.isCode(parts.joined()) { return parts.joined() }
            return parts[0].count == 1 && isFiller(parts[0]) ? parts[0] + parts[1] : nil
        }
    }

    /// Returns the words of a text that can become terms.
    func words(of text: String) -> [String] {
        let words = allWords(of: text)
        guard language == "en" else { return words }
        let asksPrice = zip(words, words.dropFirst(2)).contains { $0 == "how" && $1 == "is" } && words.contains("much")
        return words.filter { !isFiller($0) } + (asksPrice ? ["cost"] : [])
    }

    /// Includes filler, but no script without spaces. A soft hyphen does not end a word, and a footnote's mark does.
    func allWords(of text: String) -> [String] {
        var text = text
        if text.unicodeScalars.contains(where: { $0 == "\u{AD}" || Self.raisedDigits.contains($0) }) {
            let kept = text.unicodeScalars.filter { $0 != "\u{AD}" }
            text = String(String.UnicodeScalarView(kept.map { Self.raisedDigits.contains($0) ? " " : $0 }))
        }
        if Terms.isUnspaced(text) { text = String(text.map { Terms.isUnspaced(String($0)) ? " " : $0 }) }
        guard language != "ar" else { return Terms.words(of: text) }
        guard language != "en" else { return Words.of(text) }
        // The stemmers need the accents.
        return text.precomposedStringWithCompatibilityMapping.split { !$0.isLetter && !$0.isNumber }.map(String.init)
    }

    func isFiller(_ word: String) -> Bool { language == "en" && Words.filler.contains(word) }

    /// - Parameter lists: words, separated by spaces.
    func stems(of lists: [String], in database: some SQLExecutor) async throws -> [[String]] {
        guard !lists.isEmpty else { return [] }
        let rows = try await database.query(
            """
            SELECT (SELECT coalesce(string_agg(repeat(lexeme || ' ', cardinality(positions)), ''), '')
                FROM unnest(to_tsvector(\(Self.configurations[language] ?? "simple")::regconfig, text))) AS terms
            FROM unnest(\(lists)::text[]) WITH ORDINALITY AS given (text, position) ORDER BY position
            """)
        return try rows.map { Words.of(try $0.get("terms")) }
    }
}
