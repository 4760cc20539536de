import AppCore
import CardNumbers
import DocumentText
import TableFiles
import TermSearch
import TextFiles

/// The searchable text of a file, in short passages.
package struct IndexedText: Codable, Sendable {
    /// Decodes, masks and cuts a text.
    package struct Parsing: PageTask {
        package typealias Output = PageOutcome<IndexedText>

        let masksCards: Bool
        /// False for the text of a PDF or Word file, which is UTF-8.
        let detectsEncoding: Bool

        package func parse(_ content: [UInt8]) throws(TextFileError) -> IndexedText {
            let bytes = detectsEncoding ? Array(try TextEncoding.decode(content).text.utf8) : content
            let text = CardMask(isEnabled: masksCards).text(String(decoding: bytes.prefix(textLimit), as: UTF8.self))
            return IndexedText(
                state: bytes.count > textLimit ? .partial : .indexed, passages: IndexedText.passages(of: text))
        }
    }

    /// In bytes: about 400 pages.
    private static let textLimit = 1 << 20
    /// In characters.
    private static let passageLength = 200
    private static let plainSuffixes = [".txt", ".md", ".csv", ".tsv", ".log", ".json", ".yaml", ".yml", ".xml"]

    private(set) var state = WorkspaceDocument.TextState.unsupported
    private(set) var problem: String?
    private(set) var passages: [String] = []

    /// Blocks the thread.
    /// - Throws: if the fault is the server's, so that another attempt can succeed.
    static func read(_ content: [UInt8], named name: DocumentName, masksCards: Bool) throws -> IndexedText {
        do {
            if plainSuffixes.contains(name.suffix) {
                return try Parsing(masksCards: masksCards, detectsEncoding: true).read(content)
            }
            guard let format = [".pdf": Document.Format.pdf, ".docx": .word][name.suffix] else { return IndexedText() }
            let text = try Document(content, as: format).plainText
            return try Parsing(masksCards: masksCards, detectsEncoding: false).read(Array(text.utf8))
        } catch let error as TextFileError where !error.reason.hasPrefix("the server") {
            return IndexedText(state: .unreadable, problem: error.reason)
        }
    }

    /// Returns the words of a text without a plural s. Characters that are written together also give their pairs.
    static func terms(of text: String) -> [String] {
        Terms.runs(of: text).flatMap { $0.map(singular) + Terms.pairs(of: $0) }
    }

    /// Returns the words in the form in which a search finds its terms as substrings.
    static func line(of text: String) -> String { Terms.line(of: Terms.words(of: text).map(singular)) }

    /// Returns the text from which the passages were cut.
    static func joined(_ passages: [String]) -> String {
        passages.map { $0.count < 2 * passageLength ? $0 + " " : $0 }.joined()
    }

    private static func singular(_ word: String) -> String {
        word.utf8.count > 3 && word.hasSuffix("s") && !word.hasSuffix("ss") ? String(word.dropLast()) : word
    }

    /// Cuts between words, unless a passage would otherwise double in length.
    private static func passages(of text: String) -> [String] {
        var passages: [String] = []
        var passage = ""
        var length = 0
        for character in text where character != "\0" {
            let isSpace = character.isWhitespace
            if length >= (isSpace ? passageLength : 2 * passageLength) {
                passages.append(passage)
                passage = ""
                length = 0
            }
            if isSpace, passage.last ?? " " == " " { continue }
            passage.append(isSpace ? " " : character)
            length += 1
        }
        return passage.isEmpty ? passages : passages + [passage]
    }
}
