import AppCore
import Foundation
import Imports
import JSONDocuments
import Primitives
import Tables
import TextAnalysis

/// The fields of an imported article, from a row or a page, before they are validated.
package struct ArticleDraft: Codable, Sendable {
    typealias State = ArticleInput.State

    struct Warning: Codable, Sendable {
        let kind: String
        let message: String

        init(_ kind: String, _ message: String) {
            self.kind = kind
            self.message = message
        }
    }

    /// Headings whose yes publishes an article, and those whose yes hides it.
    private static let publishing = ["published", "is published", "veröffentlicht"]
    private static let hiding = [
        "draft", "is draft", "internal", "internal only", "private", "hidden", "Entwurf", "intern",
    ]
    private static let audience = ["visibility", "audience", "public", "is public", "visible", "active"]
    static let stateHeadings = TableField(
        "state",
        ["status", "publish status", "publication status", "article status", "post status", "workflow state"]
            + ["statut", "estado", "archived"] + publishing + hiding + audience)
    static let languageHeadings = TableField(
        "language", ["locale", "lang", "language code", "Sprache", "langue", "idioma"])
    /// From the most restrictive state to the least.
    private static let stateWords: [(State, Set<Substring>)] = [
        (State.withdrawn, "withdrawn,archived,retired,deleted,trash,outdated,inactive,archiviert,archive,archivado"),
        (.draft, "draft,unpublished,internal,private,hidden,agents,staff,pending,review,in review,in progress"),
        (.draft, "entwurf,intern,brouillon,borrador"),
        (.published, "published,publish,public,live,online,active,everyone,veroffentlicht,publie,publicado"),
    ].map { ($0, Set($1.split(separator: ","))) }
    /// The statuses and headings that also make an article internal, so that publishing it later shows it to no customer.
    private static let internalWords = ["internal", "internal only", "private", "agents", "staff", "intern"]
    /// Codes by their languages' English, German and own names.
    private static let languages: [String: String] = Stemmer.languages.reduce(into: ["nb": "no", "nn": "no"]) {
        names, code in
        for locale in ["en", "de", code] {
            names[Words.key(of: Locale(identifier: locale).localizedString(forLanguageCode: code) ?? code)] = code
        }
    }
    private static let schema = ArticleInput.schema

    var id: String?
    private var fields: [String: String]
    private var namedFields: Set<String> = []
    private var notes: [Warning] = []
    private var states: Set<State> = []
    private let standardState: State
    private let isPublishingForbidden: Bool
    /// Whether the request or the file's own `state` publishes. Another system's status only restricts.
    private var isPublishingRequested: Bool

    /// - Parameters:
    ///   - query: the request's `state`, `publish`, `language` and `audience`.
    ///   - language: of the knowledge base.
    package init(query: [String: String] = [:], language: String) {
        fields = ["language": query["language"] ?? language]
        if query["language"] != nil { namedFields = ["language"] }
        fields["audience"] = query["audience"]
        standardState = query["state"].flatMap(State.init) ?? .draft
        isPublishingForbidden = query["publish"] == "false"
        isPublishingRequested = standardState == .published || query["publish"] == "true"
    }

    var warnings: [Warning] {
        if state != namedState {
            return notes + [
                .init("notPublished", "Articles marked as published stay drafts, unless you publish at once.")
            ]
        }
        guard states.contains(.withdrawn) else { return notes }
        return notes + [.init("withdrawn", "Articles are withdrawn, so bots and agents do not find them.")]
    }

    private var namedState: State { Self.stateWords.map(\.0).first(where: states.contains) ?? standardState }

    private var state: State {
        namedState == .published && (isPublishingForbidden || !isPublishingRequested) ? .draft : namedState
    }

    /// A blank value leaves the field empty.
    subscript(field: String) -> String? {
        get { fields[field] }
        set {
            namedFields.insert(field)
            fields[field] = newValue?.replacingOccurrences(of: "\r\n", with: "\n").nonBlank
        }
    }

    /// An unsupported language is a mistake only under Tandem's own heading.
    mutating func setLanguage(_ text: String?, heading: String) {
        guard let code = text?.nonBlank.map(Self.code) else { return }
        if Stemmer.languages.contains(code) || Heading.key(heading) == "language" {
            self["language"] = code
        } else {
            notes.append(.init("unknownLanguage", "Languages that the search does not support are ignored."))
        }
    }

    /// Reads `de`, `de-AT`, `German` or `Deutsch`.
    static func code(ofLanguage text: String) -> String {
        let first = Words.of(text).first ?? text
        let isList = text.contains { ",;|/".contains($0) }
        return isList ? text : languages[Words.key(of: text)] ?? languages[first] ?? first
    }

    /// The same title gives the same id, so that a second import updates the first.
    static func id(from title: String) -> String {
        let whole = Words.of(title).joined(separator: "-")
        guard !whole.isIdentifier else { return whole }
        let readable = whole.filter(\.isASCII).prefix(48).trimmingCharacters(in: ["-"])
        return (readable.isEmpty ? "article" : readable) + "-" + String(StableHash.of(whole), radix: 36)
    }

    /// Of several states, the most restrictive applies. An unknown one is a mistake only under Tandem's own heading.
    mutating func addState(_ cell: TableCell, heading: String) throws(CellProblem) {
        let isOwn = Heading.key(heading) == "state"
        if isOwn, cell.text.lowercased() == State.published.rawValue { isPublishingRequested = true }
        do { try readState(cell, heading: heading) } catch {
            if isOwn { throw error }
            states.insert(.draft)
            notes.append(.init("unknownState", "Articles with an unknown status become drafts."))
        }
    }

    mutating func withdraw() { states.insert(.withdrawn) }

    /// Reads a status, or a yes or no under a heading such as “Draft”.
    private mutating func readState(_ cell: TableCell, heading: String) throws(CellProblem) {
        let name = Heading.words(String(heading.prefix { $0 != "(" })).joined()
        func isAmong(_ headings: [String]) -> Bool { headings.contains { Heading.words($0).joined() == name } }
        let word = Words.key(of: try CellNotation().text(cell) ?? "")[...]
        let named = Self.stateWords.first { $0.1.contains(word) }?.0
        let isPublishing = isAmong(Self.publishing)
        if let named {
            if Self.internalWords.contains(String(word)) { fields["audience"] = "internal" }
            // An audience restricts an article, but does not publish it.
            if named != .published || !isAmong(Self.audience) { states.insert(named) }
        } else if name == "archived" || isAmong(Self.hiding) {
            guard try CellNotation().boolean(cell) == true else { return }
            states.insert(name == "archived" ? .withdrawn : .draft)
            if isAmong(Self.internalWords) { fields["audience"] = "internal" }
        } else if isPublishing, DateOrder.allCases.contains(where: { WrittenDate(cell.text, order: $0) != nil }) {
            return
        } else if isPublishing || isAmong(Self.audience) {
            if try CellNotation().boolean(cell) != true { states.insert(.draft) }
            if isPublishing { states.insert(.published) }
        } else if !word.isEmpty {
            throw CellProblem(.invalid, "must be draft, published or withdrawn")
        }
    }

    func validated() throws(RowRefusal) -> ImportedArticle {
        var fields = fields
        fields["state"] = state.rawValue
        let id = id ?? Self.id(from: fields["title"] ?? "")
        if let problem = Schema.identifier.problems(of: .text(id)).first {
            throw RowRefusal("The id \(problem.detail).", field: "id")
        }
        let phrasings = (fields.removeValue(forKey: "phrasings") ?? "").split { $0 == "|" || $0.isNewline }
            .compactMap { String($0).nonBlank }.map(JSONValue.text)
        let json = JSONValue.object(fields.map { .init($0, .text($1)) }).setting("phrasings", to: .list(phrasings))
        do {
            let content = try ArticleInput(json: json, schema: Self.schema)
            return ImportedArticle(id: id, content: content, namedFields: namedFields)
        } catch {
            throw RowRefusal(Problem(error).fields)
        }
    }
}
