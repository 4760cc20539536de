import AppCore
import DocumentText
import Foundation
import HTMLText
import TableFiles
import Tables
import TextFiles

/// One article from a Markdown or HTML file.
package struct ArticlePage: Codable, Sendable {
    package struct Parsing: PageTask {
        package typealias Output = PageOutcome<ArticlePage>

        let name: String
        let defaults: ArticleDraft
        let encoding: String?

        package func parse(_ content: [UInt8]) throws(TextFileError) -> ArticlePage {
            try ArticlePage(content, name: name, defaults: defaults, encoding: encoding)
        }
    }

    private static let byteLimit = 2 << 20

    private(set) var warnings: [ArticleDraft.Warning] = []
    private(set) var draft: ArticleDraft

    /// - Parameter encoding: nil to detect it.
    package init(_ bytes: [UInt8], name: String, defaults: ArticleDraft, encoding: String?) throws(TextFileError) {
        draft = defaults
        let parts = name.split(separator: ".")
        let stem = parts.dropLast().joined(separator: ".")
        let ending = parts.last?.lowercased() ?? ""
        guard ["md", "markdown", "txt", "html", "htm"].contains(ending) else {
            throw TextFileError("the file's name must end in .pdf, .docx, .xlsx, .csv, .tsv, .md, .txt or .html")
        }
        guard !bytes.starts(with: "%PDF-".utf8) else {
            throw TextFileError("this is a PDF file; change the ending of its name to .pdf")
        }
        guard bytes.count <= Self.byteLimit else {
            throw TextFileError("the file is larger than \(Self.byteLimit >> 20) MB")
        }
        var (text, used) = try TextEncoding.decode(bytes, as: encoding)
        if encoding == nil, !used.hasPrefix("UTF") {
            let declared = ending.hasPrefix("h") ? HTMLText.declaredCharset(in: bytes) : nil
            if let declared, !declared.lowercased().hasPrefix("utf"),
                let own = try? TextEncoding.decode(bytes, as: declared)
            {
                (text, used) = own
            }
            warnings.append(.init("guessedEncoding", "The file is not Unicode, and is read as \(used)."))
        }
        if ending.hasPrefix("h") {
            try readHTML(text, stem: stem)
        } else {
            try readMarkdown(text, title: stem, stem: stem)
        }
    }

    private mutating func readHTML(_ html: String, stem: String) throws(TextFileError) {
        guard let markdown = HTMLText.text(of: html, isMarkdown: true) else {
            throw TextFileError("the page is too complex to be read")
        }
        let start = html.prefix(20_000)
        // Templates often declare English whatever the content, so this is only a warning.
        if let declared = start.firstMatch(of: /<html[^>]{0,300} lang=["']?([a-zA-Z]{2})/),
            let used = draft["language"], ArticleDraft.code(ofLanguage: String(declared.1)) != used
        {
            warnings.append(
                .init("language", "The page declares the language \(declared.1), and is stored as \(used)."))
        }
        let declared = start.firstMatch(of: /<title>([^<]{1,300})<\/title>/.ignoresCase())
        try readMarkdown(markdown, title: declared.flatMap { HTMLText.text(of: String($0.1)) } ?? stem, stem: stem)
    }

    /// The fields come from front matter of the form `name: value`. The title is otherwise the first top-level heading.
    private mutating func readMarkdown(_ markdown: String, title: String, stem: String) throws(TextFileError) {
        var lines = markdown.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        let rules = lines.indices.prefix(50).filter { lines[$0].trimmingCharacters(in: .whitespaces) == "---" }
        if rules.first == 0, let end = rules.dropFirst().first {
            for sides in lines[1..<end].map({ $0.split(separator: ":", maxSplits: 1) })
            where sides.count == 2 && sides[0].first?.isLetter == true {
                try set(
                    sides[0].lowercased(), to: sides[1].trimmingCharacters(in: CharacterSet(charactersIn: " \t\"'")))
            }
            lines.removeSubrange(...end)
        }
        if let rule = lines.prefix(10).dropFirst().firstIndex(where: { $0.hasPrefix("===") }) {
            lines.replaceSubrange(rule - 1...rule, with: ["# " + lines[rule - 1]])
        }
        if let index = lines.prefix(10).firstIndex(where: { $0.hasPrefix("# ") }) {
            let heading = ArticleText(String(lines[index])).plain
            draft["title"] = draft["title"] ?? heading
            if draft["title"] == heading.nonBlank { lines.remove(at: index) }
        }
        // Many sites name every page index.html.
        if stem != "index" { draft.id = draft.id ?? ArticleDraft.id(from: stem) }
        draft["title"] = draft["title"] ?? title
        draft["text"] = lines.joined(separator: "\n")
    }

    private mutating func set(_ name: String, to value: String) throws(TextFileError) {
        if ArticleDraft.stateHeadings.matches(name) {
            do { try draft.addState(TableCell(value), heading: name) } catch {
                throw TextFileError("\(name) \(error.detail)")
            }
        } else if ArticleDraft.languageHeadings.matches(name) {
            draft.setLanguage(value, heading: name)
        } else if name == "id" {
            draft.id = value.nonBlank
        } else if ["title", "phrasings", "url", "category"].contains(name) {
            draft[name] = value
        } else {
            warnings.append(.init("ignoredField", "“\(name.prefix(60))” in the front matter is ignored."))
        }
    }
}
