import AppCore
import Imports
import JSONDocuments
import Tables

/// Reads an article from each row of a table.
struct ArticleImporter: Importer {
    static let limits = TableLimits(
        bytes: 32 << 20, rows: 20_000, cellBytes: 200_000)
    private static let title = TableField("title", ["question", "article title", "Titel", "Frage", "titre", "título"])
    private static let text = TableField(
        "text", ["answer", "body", "content", "article body", "body html", "Antwort", "Inhalt", "réponse", "respuesta"])

    let fields = [
        ImportField(TableField("id"), label: "ID"), ImportField(title, label: "Title", isRequired: true),
        ImportField(text, label: "Text", isRequired: true),
        ImportField(TableField("phrasings", ["alternative questions"]), label: "Phrasings", isRepeatable: true),
        ImportField(ArticleDraft.languageHeadings, label: "Language"),
        ImportField(TableField("url", ["public url", "html url"]), label: "URL"),
        ImportField(ArticleDraft.stateHeadings, label: "State", isRepeatable: true),
        ImportField(TableField("category", ["section", "Kategorie", "catégorie", "categoría"]), label: "Category"),
    ]
    let policy = ImportPolicy(limits: limits, isAllOrNothing: true, refusal: { refusal($0) })
    private let defaults: ArticleDraft
    private var lines: [String: Int] = [:]
    private var marks = WithdrawalMarks()
    private var categories: [String: String] = [:]

    init(defaults: ArticleDraft) { self.defaults = defaults }

    static func refusal(_ reason: String) -> Problem {
        Problem(422, "invalid-fields", "The file cannot be imported", "Nothing was imported: \(reason).")
    }

    static func refusal(ofFile reason: String) -> Problem {
        var problem = refusal(reason)
        problem.fields = [FieldProblem("", reason)]
        return problem
    }

    mutating func prepare(_ file: inout ImportFile) {
        marks = WithdrawalMarks(file.table, among: file.freeColumns)
        if file.table.rowCount == 0 { file.refuse("the file has no articles") }
    }

    mutating func read(_ row: inout ImportRow) throws -> ImportedArticle? {
        var draft = defaults
        // The id comes from the title as it is written, so that it does not depend on the conversion of HTML.
        draft.id = try row.value("id") ?? row.text("title").map(ArticleDraft.id)
        for field in ["title", "text"] {
            let written = try row.required(field, row.text(field))
            guard let text = CellMarkup.markdown(of: written) else { throw row.refusal(field, "has too complex HTML") }
            if text != written { row.warn("html", "HTML is converted to Markdown.", column: row.column(field)) }
            draft[field] = text
        }
        if let column = row.column("language") {
            draft.setLanguage(try row.value("language"), heading: row.file.table.columns[column].heading)
        }
        for field in ["phrasings", "url", "category"] where row.column(field) != nil {
            draft[field] = try row.columns(field).compactMap { try row.read(column: $0, TableRow.value) }
                .joined(separator: "|")
        }
        for column in row.columns("state") where row.file.table.columns[column].filledCount > 0 {
            do { try draft.addState(row.source[column], heading: row.file.table.columns[column].heading) } catch {
                throw row.refusal(column: column, error.detail)
            }
        }
        if marks.ending(in: row.source) != nil { draft.withdraw() }
        // “Shipping” and “shipping” are one category, in the file's first spelling.
        if let category = draft["category"], let key = CellLabel.keys(of: category).min() {
            categories[key] = categories[key] ?? category
            draft["category"] = categories[key]
        }
        let article = try draft.validated()
        if let first = lines.updateValue(row.line, forKey: article.id) {
            throw RowRefusal("The article \(article.id) is also on line \(first). Give each its own id.", field: "id")
        }
        for warning in draft.warnings { row.warn(warning.kind, warning.message) }
        return article
    }

    func values(of article: ImportedArticle) -> [String: String] { Self.values(of: article.content, id: article.id) }

    static func values(of content: ArticleInput, id: String) -> [String: String] {
        let values: [String: String?] = [
            "id": id, "title": content.title, "text": content.text, "language": content.language,
            "phrasings": content.phrasings.joined(separator: " | "), "url": content.url,
            "state": content.state.rawValue, "category": content.category,
        ]
        return values.compactMapValues { $0?.nonBlank }
    }
}
