import AppCore
import Database
import Foundation
import TermSearch

/// The typed text of a search. A conversation must match all of its clauses.
package struct TextQuery: Sendable {
    package enum Clause: Equatable, Sendable {
        /// Words in this order, of which the last is only the start of a word.
        case start([String])
        /// Whole words in this order.
        case phrase([String])
        /// A phrase with digits, which can also be written without its separators.
        case reference([String])
    }

    /// Further words are ignored.
    private static let clauseLimit = 12

    package let clauses: [Clause]

    package init(_ text: String) {
        if Self.isPhoneNumber(text) {
            clauses = [.reference(Terms.words(of: text.replacing("(0)", with: " ")))]
            return
        }
        var all: [Clause] = []
        let parts = text.split(omittingEmptySubsequences: false, whereSeparator: "\"“”„".contains)
        for (index, part) in parts.enumerated() {
            let isQuoted = index % 2 == 1
            for token in isQuoted ? [part] : part.split(whereSeparator: \.isWhitespace) {
                let words = Terms.words(of: String(token))
                guard let last = words.last else { continue }
                if isQuoted || token.unicodeScalars.contains(where: Terms.standsAlone) {
                    all.append(.phrase(words))
                } else if SearchTerm.hasDigit(last) {
                    all.append(.reference(words))
                } else {
                    all.append(.start(words.dropLast() + [Self.singular(last)]))
                }
            }
        }
        clauses = Array(all.prefix(Self.clauseLimit))
    }

    /// The conditions on `terms`, which the index serves.
    var conditions: [SQL] { clauses.map(\.condition) }
    /// The conditions that a row with these terms must also meet.
    var rechecks: [SQL] { clauses.compactMap(\.recheck) }
    /// For each clause, the position of its first match in `line`, a ``Terms/line(of:)``, or else 0.
    var positions: [SQL] { clauses.map(\.position) }

    /// Lets "refunds" find "refund".
    private static func singular(_ word: String) -> String {
        word.count > 4 && word.hasSuffix("s") && !word.hasSuffix("ss") ? String(word.dropLast()) : word
    }

    /// Two plain numbers are taken for two references.
    private static func isPhoneNumber(_ text: String) -> Bool {
        let groups = text.split(separator: " ")
        return text.allSatisfy("0123456789+()-/. ".contains) && text.count(where: \.isNumber) >= 7
            && (groups.count > 2 || groups.first?.first.map("+0(".contains) == true)
    }
}

extension TextQuery.Clause {
    fileprivate var condition: SQL {
        switch self {
        case .start(let words):
            let whole = Array(words.dropLast())
            // A pair would miss the unfinished word, and the index has only some starts of one or two letters.
            let last = words.suffix(1).filter { whole.isEmpty || $0.count > 2 }.map(SearchTerm.prefix)
            return "terms @> \(Terms.ofPhrase(whole) + last)::text[]"
        case .phrase(let words): return "terms @> \(Terms.ofPhrase(words))::text[]"
        case .reference(let words):
            // The longest term is the rarest, as a rule.
            let rarest = Terms.ofPhrase(words).max { $0.count < $1.count } ?? ""
            return "terms && \([rarest, SearchTerm.joined(words)])::text[]"
        }
    }

    fileprivate var recheck: SQL? {
        switch self {
        case .start(let words): words.count > 1 ? "strpos(words, \(String(Terms.line(of: words).dropLast()))) > 0" : nil
        case .phrase(let words): words.count > 2 ? "strpos(words, \(Terms.line(of: words))) > 0" : nil
        case .reference(let words):
            words.count > 2
                ? "(strpos(words, \(Terms.line(of: words))) > 0 OR \(SearchTerm.joined(words)) = ANY(terms))" : nil
        }
    }

    fileprivate var position: SQL {
        switch self {
        case .start(let words): return "strpos(line, \(String(Terms.line(of: words).dropLast())))"
        case .phrase(let words): return "strpos(line, \(Terms.line(of: words)))"
        case .reference(let words):
            // Words have no character with a meaning in a pattern.
            let joined = SearchTerm.joined(words).nonBlank ?? words.joined()
            let pattern = "[^0-9]0*\(joined.unicodeScalars.map(String.init).joined(separator: " ?"))[^0-9]"
            return """
                CASE WHEN strpos(replace(line, ' ', ''), \(joined)) = 0 THEN 0
                    ELSE coalesce(strpos(line, substring(line, \(pattern)::text)), 0) END
                """
        }
    }

    /// Returns the positions of the words of a text that match.
    func matches(in text: [String]) -> [Int] {
        func places(of words: [String], isLast: (String, String) -> Bool) -> [Int] {
            guard let last = words.last, text.count >= words.count else { return [] }
            return (0...text.count - words.count).flatMap { start -> Range<Int> in
                let end = start + words.count - 1
                let isMatch = isLast(text[end], last) && text[start..<end].elementsEqual(words.dropLast())
                return isMatch ? start..<end + 1 : 0..<0
            }
        }
        switch self {
        case .start(let words): return places(of: words) { $0.hasPrefix($1) }
        case .phrase(let words): return places(of: words, isLast: ==)
        case .reference(let words):
            let joined = SearchTerm.joined(words)
            let whole = text.indices.filter { SearchTerm.hasDigit(text[$0]) }.flatMap { index -> [Int] in
                if SearchTerm.ofWord(text[index], shortestPrefix: 1).contains(joined) { return [index] }
                return index > 0 && SearchTerm.joined(text[index - 1...index]) == joined ? [index - 1, index] : []
            }
            return places(of: words, isLast: ==) + whole
        }
    }
}
