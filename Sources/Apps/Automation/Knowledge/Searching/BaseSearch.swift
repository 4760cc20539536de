import AppCore
import LanguageModels
import TextAnalysis

/// One search of one knowledge base: by words, and by its provider's embeddings and reranker if they respond in time.
struct BaseSearch {
    struct Candidate {
        let article: ArticleCatalogue.Published
        var hit: SearchIndex.Hit
        /// The weight of each term of the query.
        let weights: [String: Double]
        let stemmer: Stemmer

        /// The one that fits the query best.
        var passage: StoredPassage { article.passage ?? ArticlePassages(article.text).passage(hit.passage ?? 0) }

        /// The score, moved by the agents' votes.
        var rank: Double {
            let balance = Double(article.up - article.down) / Double(article.up + article.down + 3)
            return hit.score * (1 + voteInfluence * balance)
        }
    }

    /// The matches that votes can reorder.
    private static let candidateLimit = 20
    /// Unanimous votes move a match by up to this share of its score.
    private static let voteInfluence = 0.25
    /// The matches that a reranker reads. The others get the lowest relevance of those.
    private static let rerankLimit = 8
    /// From this relevance, a reranker takes a passage for the answer.
    private static let conclusiveRelevance = 0.5

    let id: String
    let search: KnowledgeLibrary.Search
    let language: String
    let model: ModelClient?
    let embedding: Embedding?
    let services: Services

    /// Returns the matches that reach the threshold.
    func candidates() async throws -> [Candidate] {
        let stemmer = Stemmer(language)
        let index = try await IndexCache.index(
            of: id, language: language, space: model?.provider.embeddingSpace, services)
        let query = try await stemmer.query(search.text, for: index, in: services.database)
        let terms = query.terms
        let reranker = model?.provider.rerankModel == nil ? nil : model
        let hits = index.search(
            terms, embedding: embedding, includingRestricted: search.includesInternal, limit: Self.candidateLimit
        )
        .filter { (reranker == nil ? $0.score : Relevance.reranked($0.score, relevance: 1)) >= search.threshold }
        let weights = Dictionary(uniqueKeysWithValues: terms.map { ($0, index.weight(of: $0)) })
        let articles = try await ArticleCatalogue(base: id, services: services).published(
            hits.map { ($0.id, $0.passage ?? 0) }, withText: false, includingInternal: search.includesInternal)
        var found: [Candidate] = hits.compactMap { hit in
            articles[hit.id].map { Candidate(article: $0, hit: hit, weights: weights, stemmer: stemmer) }
        }
        if let relevances = try? await reranker?.rerank(found.prefix(Self.rerankLimit).map(text), for: search.text) {
            for index in found.indices {
                let relevance = index < relevances.count ? relevances[index] : relevances.min() ?? 0
                found[index].hit.score = Relevance.reranked(found[index].hit.score, relevance: relevance)
                if relevance >= Self.conclusiveRelevance { found[index].hit.isConclusive = true }
            }
        }
        for index in found.indices where query.hasOtherCode { found[index].hit.isConclusive = false }
        return found.filter { $0.hit.score >= search.threshold }
    }

    /// Returns what a reranker reads: the two phrasings that are closest to the query, the title and the best passage.
    private func text(of candidate: Candidate) -> String {
        let article = candidate.article
        let roots = Set(Words.roots(of: search.text))
        let phrasings = article.phrasings.map { (text: $0, shared: roots.intersection(Words.roots(of: $0)).count) }
            .sorted { $0.shared > $1.shared }.prefix(2).map(\.text)
        return (phrasings + [article.title, candidate.passage.text]).joined(separator: "\n")
    }
}
