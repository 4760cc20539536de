import Foundation

/// The entries of a gettext PO file.
package struct POFile: Sendable {
    package struct Entry: Sendable, Equatable {
        package var english = ""
        package var plural: String?
        /// Empty if the entry is untranslated or marked as fuzzy.
        package var translations: [String] = []
    }

    package struct Mistake: Error, Equatable, CustomStringConvertible {
        package let line: Int
        package var description: String { "line \(line) is not valid in a PO file" }
    }

    private static let padding = CharacterSet.whitespaces.union(["\u{FEFF}"])
    private static let escapes: [Unicode.Scalar: Unicode.Scalar] = [
        "n": "\n", "t": "\t", "r": "\r", "\"": "\"", "\\": "\\",
    ]

    /// Without the header.
    package private(set) var entries: [Entry] = []

    package init(_ text: String) throws(Mistake) {
        var fields: [(keyword: Substring, text: String)] = []
        var isFuzzy = false
        let lines = text.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }
        for (index, written) in lines.enumerated() {
            let line = written.trimmingCharacters(in: Self.padding)
            let keyword = line.prefix { $0.isASCII && $0 != " " && $0 != "\"" }
            if fields.last?.keyword.hasPrefix("msgstr") == true, !keyword.isEmpty, !keyword.hasPrefix("msgstr") {
                add(fields, isFuzzy: isFuzzy)
                fields = []
                isFuzzy = false
            }
            if line.hasPrefix("#,"), line.contains("fuzzy") { isFuzzy = true }
            if line.hasPrefix("#~") { isFuzzy = false }
            guard !line.isEmpty, !line.hasPrefix("#") else { continue }
            guard let value = Self.unquoted(line.unicodeScalars.dropFirst(keyword.count).drop { $0 == " " }),
                keyword.isEmpty ? !fields.isEmpty : keyword.hasPrefix("msg")
            else { throw Mistake(line: index + 1) }
            if keyword.isEmpty { fields[fields.count - 1].text += value } else { fields.append((keyword, value)) }
        }
        add(fields, isFuzzy: isFuzzy)
    }

    private mutating func add(_ fields: [(keyword: Substring, text: String)], isFuzzy: Bool) {
        guard let english = fields.first(where: { $0.keyword == "msgid" })?.text, !english.isEmpty else { return }
        let translations = fields.filter { $0.keyword.hasPrefix("msgstr") }.map(\.text)
        entries.append(
            Entry(
                english: english, plural: fields.first { $0.keyword == "msgid_plural" }?.text,
                translations: isFuzzy || translations.contains("") ? [] : translations))
    }

    private static func unquoted(_ quoted: Substring.UnicodeScalarView) -> String? {
        guard quoted.count >= 2, quoted.first == "\"", quoted.last == "\"" else { return nil }
        var rest = quoted.dropFirst().dropLast()
        var text = ""
        while let next = rest.popFirst() {
            guard next != "\"", let scalar = next == "\\" ? rest.popFirst().flatMap({ escapes[$0] }) : next else {
                return nil
            }
            text.unicodeScalars.append(scalar)
        }
        return text
    }
}
