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
    /// All but `version`, which is ambiguous in some joins.
    static let columns: SQL = """
        id, published_version, title, language, state, author AS updated_by, time AS updated_at, up AS votes_up,
        down AS votes_down, NULL AS content
        """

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

}
