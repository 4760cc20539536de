import AppCore
import JSONDocuments

/// Lets customers search, read and rate published public articles, in the widget and on help sites.
package struct CustomerKnowledge: Sendable {
    /// A knowledge base that an administrator has opened to customers, with the caller's network address.
    package struct Scope {
        let base: String
        let division: String?
        let client: String

        package init(_ base: String, division: String?, client: String) {
            self.base = base
            self.division = division
            self.client = client
        }
    }

    package struct FoundArticle: APIModel {
        package static let rules = ["passage": FieldRule(note: "The sentence that fits the query best.")]
        let id: String
        let title: String
        let passage: String
    }

    package struct PublicArticle: APIModel {
        package static let rules = ["text": FieldRule(note: "In Markdown.")]
        let id: String
        let title: String
        let text: String
        let language: String
        let category: String?
        let url: String?
    }

    package static let queryLimit = 200
    private static let resultLimit = 10
    /// A customer judges the results, so weak ones are listed. The report counts only a good one as an answer.
    private static let listedScore = 0.2
    private static let answerScore = 0.5

    package let library: KnowledgeLibrary
    private let searchesByAddress = RateLimiter(30, per: 60, of: "searches from this address")
    /// Bounds the cost of a provider's models and the growth of the log.
    private let searchesByBase = RateLimiter(600, per: 60, of: "searches")
    private let readsByAddress = RateLimiter(300, per: 60, of: "requests from this address")
    private let feedbackByAddress = RateLimiter(1, per: 86_400, of: "answers")

    package init(_ library: KnowledgeLibrary) { self.library = library }

    /// Returns the best matches first, and counts the search in the report.
    /// - Parameter searcher: see ``QueryLog/attach(_:to:)``.
    package func search(
        _ query: String, on scope: Scope, language: String?, preferring customerLanguage: String? = nil,
        by application: QueryLog.Application,
        searcher: String? = nil
    ) async throws -> [FoundArticle] {
        try searchesByAddress.take(scope.client, now: library.services.now)
        try searchesByBase.take(scope.base, now: library.services.now)
        var search = KnowledgeLibrary.Search(query, in: [scope.base], division: scope.division)
        guard !search.text.isEmpty else { return [] }
        search.language = language
        search.customerLanguage = customerLanguage
        search.threshold = Self.listedScore
        search.limit = Self.resultLimit
        search.includesText = false
        let matches = try await library.search(search)
        let answer = matches.first { $0.score >= Self.answerScore }
        try await library.log.record(search, answer: answer, by: application, searcher: searcher)
        return matches.map { FoundArticle(id: $0.article, title: $0.title, passage: $0.passage) }
    }

    /// - Throws: the same 404 ``Problem`` for an article that is missing, a draft, withdrawn or internal.
    package func article(_ id: String, on scope: Scope) async throws -> PublicArticle {
        _ = try await admit(to: scope)
        let catalogue = ArticleCatalogue(base: scope.base, services: library.services)
        guard let stored = try await catalogue.published(id, includingInternal: false) else {
            throw Problem.notFound("such article")
        }
        let url = try await library.url(of: stored)
        return PublicArticle(
            id: id, title: stored.title, text: stored.text, language: stored.language, category: stored.category,
            url: url)
    }

    /// Counts one answer a day for each address and article. Anyone can answer, so it does not affect the ranking.
    package func rate(_ id: String, on scope: Scope, isHelpful: Bool) async throws {
        _ = try await article(id, on: scope)
        let key = "\(scope.client) \(scope.base) \(id)"
        guard (try? feedbackByAddress.take(key, now: library.services.now)) != nil else { return }
        try await PublicArticles(base: scope.base, services: library.services).count(id, asHelpful: isHelpful)
    }

    /// Counts a request, and returns the base.
    func admit(to scope: Scope) async throws -> KnowledgeBase {
        try readsByAddress.take(scope.client, now: library.services.now)
        guard let base = try await library.bases.document(scope.base, usableIn: scope.division) else {
            throw Problem.notFound("such knowledge base")
        }
        return base
    }
}
