import AppCore
import Foundation
import TextAnalysis

/// A published article that a search found.
package struct ArticleMatch: APIModel {
    package static let rules = [
        "score": FieldRule(note: "From 0 to 1. Votes change the order of matches, but not their scores."),
        "text": FieldRule(note: "In Markdown."), "passage": FieldRule(note: "The sentence that fits the query best."),
        "excerpt": FieldRule(note: "The passage with its context, as plain text."),
        "url": FieldRule(note: "The article's own URL, or else its page on the help site."),
        "isInternal": FieldRule(note: "Customers must not get an internal article."),
        "isConclusive": FieldRule(note: "False if the article may only be on the query's subject, without the answer."),
    ]
    private static let excerptLength = 600
    /// Later sentences cannot be highlighted.
    private static let sentenceLimit = 400

    package let knowledgeBase: String
    package let article: String
    package let version: Int
    package let title: String
    package let text: String
    package let url: String?
    package let score: Double
    package let isInternal: Bool
    package internal(set) var isConclusive = true
    package private(set) var passage = ""
    package private(set) var excerpt = ""

    init(_ stored: ArticleCatalogue.Published, text: String, url: String?, score: Double) {
        knowledgeBase = stored.base
        article = stored.id
        title = stored.title
        version = stored.version
        self.text = text
        self.url = url
        isInternal = stored.audience == .internal
        self.score = (score * 1_000).rounded() / 1_000
    }

    package var plainText: String { ArticleText(text).plain }

    /// Chooses the sentence with the greatest weight of the query's terms. Those of its heading count too, and those of
    /// the title count less, because they do not tell one sentence from another.
    mutating func highlight(
        _ weights: [String: Double], in stored: StoredPassage, terms: ([String]) async throws -> [Set<String>]
    ) async rethrows {
        let blocks = stored.blocks
        let sentences: [(block: Int, text: String)] = Array(
            blocks.indices.flatMap { block in
                Words.sentences(of: blocks[block].text).map { (block, $0) }
            }.prefix(Self.sentenceLimit))
        let stemmed =
            weights.isEmpty
            ? Array(repeating: [], count: sentences.count + 1) : try await terms([title] + sentences.map(\.text))
        var heading: Set<String> = []
        var best: (index: Int, score: Double)? = nil
        for (index, own) in stemmed.dropFirst().enumerated() {
            if blocks[sentences[index].block].isHeading {
                heading = own
                continue
            }
            let score = weights.sorted(by: <).reduce(0.0) { sum, term in
                let credit = own.contains(term.key) ? 1 : heading.contains(term.key) ? 0.8 : 0
                return sum + credit * term.value * (stemmed[0].contains(term.key) ? 0.5 : 1)
            }
            if score > best?.score ?? -1 { best = (index, score) }
        }
        guard let index = best?.index ?? sentences.indices.first else { return }
        passage = Words.cleaned(sentences[index].text, limit: Self.excerptLength)
        let paragraph = stored.paragraph(at: sentences[index].block)
        let widest = stored.isWhole && blocks.count <= 2 ? stored.text : paragraph
        let pair = sentences[index...].prefix(2).map(\.text).joined(separator: " ")
        excerpt =
            [widest, paragraph, pair].first { $0.count <= Self.excerptLength } ?? passage
    }
}
