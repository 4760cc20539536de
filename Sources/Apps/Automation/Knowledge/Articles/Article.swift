import AppCore
import Database
import Foundation
import JSONDocuments

/// The content of one version of an article.
struct ArticleInput: APIModel, Equatable {
    enum State: String, Choice {
        case draft, published, withdrawn
    }

    static let rules = [
        "title": FieldRule(.text(1...300)), "text": FieldRule(.text(1...50_000), note: "In Markdown."),
        "phrasings": FieldRule(
            .text(1...300), note: "Other ways in which customers ask for it.", standard: [], count: 0...20),
        "language": FieldRule(Stemmer.language, note: "Default: that of the knowledge base."),
        "url": FieldRule(.text(1...2_000), note: "The article's public address, which bots cite."),
        "state": FieldRule(
            note: "A draft leaves the published version in use. A withdrawn article is not used.", standard: "draft"),
    ]

    let title: String
    let text: String
    let phrasings: [String]
    var language: String?
    let url: String?
    let state: State

    init(_ row: Row) throws {
        title = try row.get("title")
        text = try row.get("text")
        phrasings = try row.json("phrasings")
        language = try row.get("language", as: String.self)
        url = try row.optional("url")
        state = State(rawValue: try row.get("state")) ?? .draft
    }

    func problems() -> [FieldProblem] {
        let blank = [("/title", title), ("/text", text)].filter { $0.1.allSatisfy(\.isWhitespace) }
        let isLink = url.map {
            ($0.hasPrefix("https://") || $0.hasPrefix("http://")) && !$0.contains(where: \.isWhitespace)
        }
        return blank.map { FieldProblem($0.0, "must not be blank") }
            + (isLink == false ? [FieldProblem("/url", "must be an http or https URL")] : [])
    }
}

/// A version of an article, with the article's present state.
struct Article: APIModel {
    static let rules = [
        "content": FieldRule(note: "Absent in lists."),
        "publishedVersion": FieldRule(note: "The version that searches find. Absent if there is none."),
    ]
    /// Joins each article with its newest version.
    static let newest: SQL = "knowledge_articles JOIN knowledge_versions USING (base, id, version)"
    static let listColumns: SQL = "id, version, published_version, title, language, state, author, time, up, down"

    let id: String
    let version: Int
    let publishedVersion: Int?
    let title: String
    let language: String
    let state: ArticleInput.State
    let updatedBy: String
    let updatedAt: Date
    let votesUp: Int
    let votesDown: Int
    var content: ArticleInput?

    init(_ row: Row) throws {
        id = try row.get("id")
        version = try row.get("version")
        publishedVersion = try row.optional("published_version")
        title = try row.get("title")
        language = try row.get("language")
        state = ArticleInput.State(rawValue: try row.get("state")) ?? .draft
        updatedBy = try row.get("author")
        updatedAt = try row.get("time")
        votesUp = try row.get("up")
        votesDown = try row.get("down")
    }
}
