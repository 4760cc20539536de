import AppCore
import Foundation
import HTMLText
import JSONDocuments
import Primitives
import TextAnalysis
import TextFiles

/// Reads articles from a CSV file, or one article from a Markdown or HTML file.
package struct ArticleFile {
    static let byteLimit = 32 << 20
    private static let pageLimit = 2 << 20
    /// The names that each field's column can have.
    private static let columns: KeyValuePairs<String, [String]> = [
        "id": ["id"], "title": ["title", "question"], "text": ["text", "answer", "body", "content"],
        "phrasings": ["phrasings"], "language": ["language"], "url": ["url"], "state": ["state"],
    ]

    private(set) var articles: [(id: String, content: ArticleInput)] = []
    /// The pointer is the line's number, or empty.
    package private(set) var problems: [FieldProblem] = []
    private let defaults: [String: String]
    private let schema = ArticleInput.schema
    private var lines: [String: Int] = [:]

    /// - Parameter defaults: the `state` and `language` of articles that name none.
    package init(_ bytes: [UInt8], name: String, defaults: [String: String]) {
        self.defaults = defaults
        let parts = name.split(separator: ".")
        let stem = parts.dropLast().joined(separator: ".")
        do throws(TextFileError) {
            switch parts.last?.lowercased() {
            case "csv", "tsv": try readTable(bytes)
            case "md", "markdown", "txt": readPage(try Self.text(of: bytes), title: stem, stem: stem)
            case "html", "htm": try readHTML(Self.text(of: bytes), stem: stem)
            default: throw TextFileError("the file's name must end in .csv, .tsv, .md, .txt or .html")
            }
        } catch {
            problems.append(FieldProblem(error.line.map { "/\($0)" } ?? "", error.description))
        }
    }

    private static func text(of bytes: [UInt8]) throws(TextFileError) -> String {
        guard bytes.count <= pageLimit else { throw TextFileError("the file is larger than \(pageLimit >> 20) MB") }
        return try TextDecoder.decode(bytes: bytes, fallback: .windows1252)
    }

    private mutating func readTable(_ bytes: [UInt8]) throws(TextFileError) {
        let names = Set(Self.columns.flatMap(\.value))
        let table = try CSVTable(bytes: bytes, required: [], limits: .init(rows: 20_000, cellBytes: 200_000)) {
            names.contains(CSVTable.key(of: $0))
        }
        var present: [String: String] = [:]
        for (field, names) in Self.columns { present[field] = names.first(where: table.has) }
        guard present["title"] != nil, present["text"] != nil else {
            throw TextFileError("the header needs the columns title and text, or question and answer")
        }
        guard !table.rows.isEmpty else { throw TextFileError("the file has no articles") }
        for row in table.rows { add(present.mapValues { row[$0] }, line: row.line) }
    }

    private mutating func readHTML(_ html: String, stem: String) throws(TextFileError) {
        guard let markdown = HTMLText.text(of: html, isMarkdown: true) else {
            throw TextFileError("the page is too complex to be read")
        }
        let declared = html.prefix(20_000).firstMatch(of: /<title>([^<]{1,300})<\/title>/.ignoresCase())
        readPage(markdown, title: declared.flatMap { HTMLText.text(of: String($0.1)) } ?? stem, stem: stem)
    }

    /// The fields come from front matter of the form `name: value`. The title is otherwise the first top-level heading.
    private mutating func readPage(_ markdown: String, title: String, stem: String) {
        var lines = markdown.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        var fields: [String: String] = [:]
        let rules = lines.indices.prefix(50).filter { lines[$0].trimmingCharacters(in: .whitespaces) == "---" }
        if rules.first == 0, let end = rules.dropFirst().first {
            for sides in lines[1..<end].map({ $0.split(separator: ":", maxSplits: 1) }) where sides.count == 2 {
                fields[sides[0].lowercased()] = sides[1].trimmingCharacters(in: CharacterSet(charactersIn: " \t\"'"))
            }
            lines.removeSubrange(...end)
        }
        if let rule = lines.prefix(10).dropFirst().firstIndex(where: { $0.hasPrefix("===") }) {
            lines.replaceSubrange(rule - 1...rule, with: ["# " + lines[rule - 1]])
        }
        if let index = lines.prefix(10).firstIndex(where: { $0.hasPrefix("# ") }) {
            let heading = ArticleText(String(lines[index])).plain
            if fields["title", default: heading] == heading { lines.remove(at: index) }
            fields["title"] = fields["title"] ?? heading
        }
        // Many sites name every page index.html.
        if stem != "index" { fields["id"] = fields["id"] ?? Self.id(from: stem) }
        fields["title"] = fields["title"] ?? title
        fields["text"] = lines.joined(separator: "\n")
        add(fields, line: nil)
    }

    private mutating func add(_ cells: [String: String], line: Int?) {
        var fields = defaults
        for (name, _) in Self.columns {
            let text = (cells[name] ?? "").replacing("\r\n", with: "\n").trimmingCharacters(in: .whitespacesAndNewlines)
            if !text.isEmpty { fields[name] = name == "state" || name == "language" ? text.lowercased() : text }
        }
        let id = fields.removeValue(forKey: "id") ?? Self.id(from: fields["title"] ?? "")
        let phrasings: [JSONValue] = (fields.removeValue(forKey: "phrasings") ?? "").split { $0 == "|" || $0.isNewline }
            .map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }.map(JSONValue.text)
        let json = JSONValue.object(fields.map { .init($0, .text($1)) }).setting("phrasings", to: .list(phrasings))
        var mistakes = Schema.identifier.problems(of: .text(id)).map { "id \($0.detail)" }
        if let first = lines.updateValue(line ?? 0, forKey: id) {
            mistakes.append("the article \(id) is also on line \(first)")
        }
        do {
            articles.append((id, try ArticleInput(json: json, schema: schema)))
        } catch {
            mistakes += Problem(error).fields.map { "\($0.pointer.dropFirst()) \($0.detail)" }
        }
        problems += mistakes.map { mistake in
            line.map { FieldProblem("/\($0)", "line \($0): \(mistake)") } ?? FieldProblem("", mistake)
        }
    }

    /// The same title gives the same id, so that a second import updates the first.
    private static func id(from title: String) -> String {
        let whole = Words.of(title).joined(separator: "-")
        guard !whole.isIdentifier else { return whole }
        let readable = whole.filter(\.isASCII).prefix(48).trimmingCharacters(in: ["-"])
        return (readable.isEmpty ? "article" : readable) + "-" + String(StableHash.of(whole), radix: 36)
    }
}
