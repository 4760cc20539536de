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
        package var threshold = 0.0
        package var limit = 5
        /// For the embedding of the query, besides its provider's timeout.
        package var deadline: ContinuousClock.Instant?

        /// - Parameter division: bases of other divisions are left out.
        package init(_ text: String, in bases: [String], division: String?) {
            self.text = Masking.masked(Words.cleaned(text, limit: 2_000))
            self.bases = bases
            self.division = division
        }
    }

    /// The matches of one base that votes can reorder.
    private static let candidateLimit = 20
    /// Unanimous votes move a match by up to this share of its score.
    private static let voteInfluence = 0.25

    package let bases: ConfigurationStore<KnowledgeBase>
    package let providers: ConfigurationStore<ModelProvider>
    package let log: QueryLog
    let services: Services

    package init(_ services: Services) {
        bases = ConfigurationStore(services)
        providers = ConfigurationStore(services)
        log = QueryLog(services: services)
        self.services = services
    }

    /// Returns the best matches first.
    package func search(_ search: Search) async throws -> [ArticleMatch] {
        var ranked: [(match: ArticleMatch, rank: Double, weights: [String: Double], stemmer: Stemmer)] = []
        var embeddings: [String: Embedding?] = [:]
        var deadline = search.deadline
        for id in search.bases {
            guard let base = try await bases.document(id, usableIn: search.division) else { continue }
            let provider = try await providers.document(base.provider, usableIn: base.division)
            let language = search.language ?? base.language
            let space = provider?.embeddingSpace
            if let provider, let space, embeddings[space] == nil {
                let client = ModelClient(provider, services, notAfter: deadline)
                deadline = client.deadline
                embeddings[space] = .some(try? await client.embed([search.text]).first.map(Embedding.init))
            }
            let stemmer = Stemmer(language)
            let index = try await IndexCache.index(of: id, language: language, space: space, services)
            let terms = index.corrected(
                try await stemmer.terms(of: [Phrases.request(in: search.text)], in: services.database)[0])
            let hits = index.search(
                terms, embedding: space.flatMap { embeddings[$0] ?? nil }, limit: Self.candidateLimit
            )
            .filter { $0.score >= search.threshold }
            let weights = Dictionary(uniqueKeysWithValues: terms.map { ($0, index.weight(of: $0)) })
            let articles = try await ArticleCatalogue(base: id, services: services).published(hits.map(\.id))
            for hit in hits {
                guard let article = articles[hit.id] else { continue }
                let up = Double(article.up)
                let down = Double(article.down)
                let rank = hit.score * (1 + Self.voteInfluence * (up - down) / (up + down + 3))
                ranked.append((ArticleMatch(article, score: hit.score), rank, weights, stemmer))
            }
        }
        var matches: [ArticleMatch] = []
        for var found in ranked.sorted(by: { $0.rank > $1.rank }).prefix(search.limit) {
            let stemmer = found.stemmer
            try await found.match.highlight(found.weights) { try await stemmer.terms(of: $0, in: services.database) }
            matches.append(found.match)
        }
        return matches
    }

    /// Returns an article if it is published.
    /// - Parameter highlighted: a version whose passage the caller has. Of any other, the passage is the first
    ///   sentence.
    package func article(_ id: String, in base: String, highlighted: Int? = nil) async throws -> ArticleMatch? {
        let stored = try await ArticleCatalogue(base: base, services: services).published([id])[id]
        var article = stored.map { ArticleMatch($0, score: 1) }
        if article?.version != highlighted { await article?.highlight([:]) { _ in [] } }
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

}
