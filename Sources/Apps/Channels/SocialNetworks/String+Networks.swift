import AppCore
import Channels
import Foundation

extension String {
    /// Joins the lines that are not blank.
    init(lines: [String?]) { self = lines.compactMap { $0?.nonBlank }.joined(separator: "\n") }

    /// Returns the URL of a path under this base URL, without the parameters that are nil.
    func endpoint(_ path: String, _ query: [String: String?] = [:]) -> String {
        let parameters = FormEncoding.encode(query.compactMapValues { $0 })
        return (hasSuffix("/") ? String(dropLast()) : self) + path + (parameters.isEmpty ? "" : "?\(parameters)")
    }

    /// A handle in lower case, without its leading @.
    var bareHandle: String { (nonBlank ?? "").trimmingPrefix("@").lowercased() }

    /// The text as a phrase in a search query, in which no word is an operator. A hashtag stays as it is.
    package var searchPhrase: String {
        if hasPrefix("#"), hashtag != nil { return self }
        let words = unicodeScalars.split { $0 == "\"" || $0 == "\\" || $0.properties.isWhitespace }
        return "\"\(words.map { String($0) }.joined(separator: " "))\""
    }

    /// The text without a leading #, if it can be a hashtag.
    var hashtag: String? {
        let name = trimmingPrefix("#")
        let isWord = name.allSatisfy { $0.isLetter || $0.isNumber || $0 == "_" }
        return isWord && name.contains(where: \.isLetter) ? String(name) : nil
    }

    /// The http and https URLs in the text, without the punctuation that follows them.
    package var links: [Substring] {
        matches(of: /https?:\/\/\w[^\s<>"\u{2018}-\u{201F}\u{3000}-\u{303F}\u{FF00}-\u{FF20}]*/).map { match in
            var link = match.output
            let trailing = link.contains("(") ? ".,;:!?'" : ".,;:!?')"
            while let last = link.last, trailing.contains(last) { link.removeLast() }
            return link
        }
    }

    /// Returns the length on Mastodon and X, where every link counts as 23 characters.
    func postLength(weight: (Character) -> Int) -> Int {
        func length(_ text: Substring) -> Int { text.reduce(0) { $0 + weight($1) } }
        return links.reduce(length(self[...])) { $0 + 23 - length($1) }
    }
}
