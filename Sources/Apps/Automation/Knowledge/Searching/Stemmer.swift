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
            return (words + words.flatMap(Code.parts) + hyphenatedCodes(in: text)).joined(separator: " ")
        }
        return zip(try await stems(of: lists, in: database), texts).map { $0 + UnspacedText($1).terms }
    }

    /// Returns the codes such as E-1042 without their hyphens.
    private func hyphenatedCodes(in text: String) -> [String] {
        guard text.utf8.contains(where: { (0x30...0x39).contains($0) }) else { return [] }
        return compounds(in: text).map { $0.joined() }.filter(Code.isCode)
    }

    /// Returns a mark for each word of each text that is like T-shirt: its first letter is filler, and so no term.
    func letteredWords(of texts: [String], in database: some SQLExecutor) async throws -> [[String]] {
        let lists = texts.map { text in
            compounds(in: text).filter { $0[0].count == 1 && isFiller($0[0]) }.map { $0[0] + $0[1] }
                .joined(separator: " ")
        }
        guard lists.contains(where: { !$0.isEmpty }) else { return lists.map { _ in [] } }
        return try await stems(of: lists, in: database).map { $0.map(Self.letteredMark) }
    }

    /// No word has this term.
    static func letteredMark(of stem: String) -> String { "*" + stem }

    /// Returns the parts of each word with hyphens.
    private func compounds(in text: String) -> [[String]] {
        text.split(whereSeparator: \.isWhitespace).filter { $0.contains(where: Code.isHyphen) }
            .map { allWords(of: String($0)) }.filter { (2...Code.partLimit).contains($0.count) }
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
