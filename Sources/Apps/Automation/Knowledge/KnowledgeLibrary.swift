import AppCore
import Database
import LanguageModels
import TextAnalysis

/// Searches and reads published articles, for bots, flows and agents.
package struct KnowledgeLibrary: Sendable {
    package struct Search: Sendable {
        let text: String
        let bases: [String]
        let division: String?
        /// Nil for each base's own.
        package var language: String?
        /// A BCP 47 tag. Its articles are searched first, and those of `language` if none of them matches.
        package var customerLanguage: String?
        package var threshold = 0.0
        package var limit = 5
        /// Only for searches whose results no customer gets.
        package var includesInternal = false
        /// False if the passages are enough. The matches then have no text.
        package var includesText = true
        /// For the embedding of the query and the reranker, besides their provider's timeout.
        package var deadline: ContinuousClock.Instant?

        /// - Parameter division: bases of other divisions are left out.
        package init(_ text: String, in bases: [String], division: String?) {
            self.text = Masking.masked(Words.cleaned(text, limit: 2_000))
            self.bases = bases
            self.division = division
        }
    }

    package let bases: ConfigurationStore<KnowledgeBase>
    package let providers: ConfigurationStore<ModelProvider>
    package let log: QueryLog
    let sites: ConfigurationStore<HelpSite>
    let services: Services

    package init(_ services: Services) {
        sites = ConfigurationStore(services)
        bases = ConfigurationStore(services)
        providers = ConfigurationStore(services)
        log = QueryLog(services: services)
        self.services = services
    }

    /// Returns the best matches first.
    package func search(_ search: Search) async throws -> [ArticleMatch] {
        var candidates: [BaseSearch.Candidate] = []
        var embeddings: [String: Embedding?] = [:]
        var deadline = search.deadline
        for id in search.bases {
            guard let base = try await bases.document(id, usableIn: search.division) else { continue }
            let provider = try await providers.document(base.provider, usableIn: base.division)
            let model = provider.map { ModelClient($0, services, notAfter: deadline) }
            let space = provider?.embeddingSpace
            deadline = model?.deadline ?? deadline
            if let model, let space, embeddings[space] == nil {
                embeddings[space] = .some(try? await model.embed([search.text]).first.map(Embedding.init))
            }
            let usual = search.language ?? base.language
            let preferred = search.customerLanguage.flatMap(Stemmer.language(ofTag:)) ?? usual
            for language in preferred == usual ? [usual] : [preferred, usual] {
                let found = try await BaseSearch(
                    id: id, search: search, language: language, model: model,
                    embedding: space.flatMap { embeddings[$0] ?? nil }, services: services
                ).candidates()
                candidates += found
                if !found.isEmpty { break }
            }
        }
        let best = candidates.sorted { $0.rank > $1.rank }.prefix(search.limit)
        return try await matches(of: Array(best), withText: search.includesText)
    }

    private func matches(of candidates: [BaseSearch.Candidate], withText: Bool) async throws -> [ArticleMatch] {
        var texts: [String?] = candidates.map { _ in "" }
        if withText { texts = try await ArticleCatalogue.texts(of: candidates.map(\.article), in: services.database) }
        var matches: [ArticleMatch] = []
        for case (let found, let text?) in zip(candidates, texts) {
            var match = try await ArticleMatch(
                found.article, text: text, url: url(of: found.article), score: found.hit.score)
            match.isConclusive = found.hit.isConclusive
            try await match.highlight(found.weights, in: found.passage) {
                try await found.stemmer.terms(of: $0, in: services.database).map(Set.init)
            }
            matches.append(match)
        }
        return matches
    }

    /// Returns an article if it is published.
    /// - Parameter highlighted: a version whose passage the caller has. Of any other, the passage is the first
    ///   sentence.
    package func article(
        _ id: String, in base: String, highlighted: Int? = nil, includingInternal: Bool = false
    ) async throws -> ArticleMatch? {
        let catalogue = ArticleCatalogue(base: base, services: services)
        guard let stored = try await catalogue.published(id, includingInternal: includingInternal) else {
            return nil
        }
        var article = try await ArticleMatch(stored, text: stored.text, url: url(of: stored), score: 1)
        if article.version != highlighted {
            await article.highlight([:], in: stored.passage ?? ArticlePassages(stored.text).passage(0)) { _ in [] }
        }
        return article
    }

    /// Replaces one person's vote. A vote is 1, -1, or 0 for none.
    package func vote(
        for article: String, in base: String, from old: Int, to new: Int, in transaction: Transaction
    ) async throws {
        func change(_ vote: Int) -> Int { (new == vote ? 1 : 0) - (old == vote ? 1 : 0) }
        try await transaction.query(
            """
            UPDATE knowledge_articles SET up = greatest(up + \(change(1)), 0), down = greatest(down + \(change(-1)), 0)
            WHERE base = \(base) AND id = \(article)
            """)
    }

    /// Returns the author's address for an article, or else its page on the help site.
    func url(of article: ArticleCatalogue.Published) async throws -> String? {
        guard article.url == nil, article.audience != .internal, let id = article.helpSite,
            let site = try await sites.document(id), site.enabled
        else { return article.url }
        return "\(site.address(of: id, services))/\(article.id)"
    }
}
