import Foundation
import TextAnalysis

/// An article's Markdown as plain text, for search and for channels that show no markup.
package struct ArticleText {
    struct Block: Codable, Sendable {
        var text: String
        var isHeading = false
    }

    /// Headings, paragraphs, lists and tables. Each item of a list and each row of a table has its own line.
    private(set) var blocks: [Block] = []

    package init(_ markdown: String) {
        var continues = false
        var rest = markdown.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map { line in
            line.drop { $0.isWhitespace || $0 == ">" }
        }[...]
        while let line = rest.first {
            if let table = ArticleTable(startOf: rest) {
                let text = table.text(withoutMarkup: Self.withoutMarkup)
                if !text.isEmpty { blocks.append(Block(text: text)) }
                rest = rest.dropFirst(table.lineCount)
                continues = false
                continue
            }
            rest.removeFirst()
            let marks = line.prefix { $0 == "#" }
            let isHeading = !marks.isEmpty && line.dropFirst(marks.count).first == " "
            let isBullet = ["- ", "* ", "+ "].contains(line.prefix(2))
            let isNumbered = line.first?.isNumber == true && line.drop(while: \.isNumber).hasPrefix(". ")
            let text = Self.withoutMarkup(line.dropFirst(isHeading ? marks.count : isBullet ? 2 : 0))
            if line.hasPrefix("```") || line.allSatisfy({ "-=*_|: ".contains($0) }) {
                continues = false
            } else if isHeading || !continues {
                blocks.append(Block(text: isBullet ? "- " + text : text, isHeading: isHeading))
                continues = !isHeading
            } else {
                blocks[blocks.count - 1].text += (isBullet ? "\n- " : isNumbered ? "\n" : " ") + text
            }
        }
    }

    package var plain: String { blocks.map(\.text).joined(separator: "\n\n") }

    /// Removes emphasis and code marks, and writes a link as its label with the address in brackets.
    private static func withoutMarkup(_ line: Substring) -> String {
        var text = ""
        var rest = line
        while let character = rest.popFirst() {
            let isImage = character == "!" && rest.first == "["
            if character == "[" || isImage, let link = link(in: rest.dropFirst(isImage ? 1 : 0)) {
                let label = withoutMarkup(link.label)
                text +=
                    isImage || label == link.target || !link.target.hasPrefix("http")
                    ? label : "\(label) (\(link.target))"
                rest = link.rest
            } else if character == "\\", let escaped = rest.first, escaped.isPunctuation || escaped.isSymbol {
                text.append(rest.removeFirst())
            } else if !isMark(character, after: text.last, before: rest.first) {
                text.append(character)
            }
        }
        return text.trimmingCharacters(in: .whitespaces)
    }

    /// An underscore within a word and an asterisk between spaces are text.
    private static func isMark(_ character: Character, after previous: Character?, before next: Character?) -> Bool {
        let sides = [previous, next].map { $0 ?? " " }
        switch character {
        case "`": return true
        case "*": return !sides.allSatisfy(\.isWhitespace) || next == nil
        case "_": return !sides.allSatisfy { $0.isLetter || $0.isNumber }
        default: return false
        }
    }

    /// Reads `label](target)`.
    private static func link(in text: Substring) -> (label: Substring, target: Substring, rest: Substring)? {
        let label = text.prefix(300).prefix { $0 != "]" && $0 != "[" }
        guard text[label.endIndex...].hasPrefix("](") else { return nil }
        let inner = text[label.endIndex...].dropFirst(2).prefix(2_000).prefix { $0 != ")" }
        guard text[inner.endIndex...].first == ")" else { return nil }
        return (label, inner.prefix { $0 != " " }, text[inner.endIndex...].dropFirst())
    }
}
