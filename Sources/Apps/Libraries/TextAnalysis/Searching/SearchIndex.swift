import Foundation

/// An inverted index of documents in one language. The caller supplies stemmed terms.
///
/// A score is a share, from 0 to 1, so that one threshold fits every collection: the share of the query's weight that a
/// document has, raised if the query also covers one of the document's headings, and joined with the
/// embeddings' cosine.
package struct SearchIndex: Sendable {
    package struct Document: Sendable {
        let id: String
        /// The terms of the title and of each other way to ask for the document.
        let headings: [Set<String>]
        let body: Set<String>
        let embeddings: [Embedding]

        package init(id: String, headings: [Set<String>], body: Set<String>, embeddings: [Embedding]) {
            self.id = id
            self.headings = headings
            self.body = body
            self.embeddings = embeddings
        }
    }

    package struct Hit: Sendable {
        package let id: String
        package let score: Double
    }

    private struct Entry {
        let id: String
        let headings: [Set<String>]
        let embeddings: [Embedding]
    }

    /// The credit for a term that only the body has.
    private static let bodyCredit: Float = 0.75
    /// The documents that each method passes to the final ranking.
    private static let candidateLimit = 50
    /// The cosines that count as no match and as a full one.
    private static let cosines = 0.25...0.8

    /// Nil where a document was removed.
    private var entries: [Entry?] = []
    private var positions: [String: Int] = [:]
    private var postings: [String: [(position: Int32, credit: Float)]] = [:]

    package init() {}

    package mutating func insert(_ document: Document) {
        remove(document.id)
        positions[document.id] = entries.count
        let inHeadings = Set(document.headings.joined())
        for term in document.body.union(inHeadings) {
            postings[term, default: []].append((Int32(entries.count), inHeadings.contains(term) ? 1 : Self.bodyCredit))
        }
        entries.append(Entry(id: document.id, headings: document.headings, embeddings: document.embeddings))
    }

    package mutating func remove(_ id: String) {
        guard let position = positions.removeValue(forKey: id) else { return }
        entries[position] = nil
        guard entries.count > positions.count + positions.count / 8 else { return }
        var moved = [Int32?](repeating: nil, count: entries.count)
        for (new, old) in entries.indices.filter({ entries[$0] != nil }).enumerated() { moved[old] = Int32(new) }
        postings = postings.compactMapValues { list in
            let kept = list.compactMap { posting in moved[Int(posting.position)].map { ($0, posting.credit) } }
            return kept.isEmpty ? nil : kept
        }
        positions = positions.compactMapValues { moved[$0].map(Int.init) }
        entries.removeAll { $0 == nil }
    }

    /// Returns a term's inverse document frequency. An unknown term weighs as much as the rarest.
    package func weight(of term: String) -> Double {
        log(1 + Double(entries.count + 1) / Double(max(postings[term]?.count ?? 0, 1)))
    }

    /// Returns the terms to search for: without unknown numbers, and with a known term in place of one
    /// that has a typing mistake.
    package func corrected(_ terms: Set<String>) -> Set<String> {
        let known: [String] = terms.compactMap { term in
            guard postings[term] == nil else { return term }
            guard !term.contains(where: \.isNumber) else { return nil }
            let letters = Array(term)
            guard (5...16).contains(letters.count) else { return term }
            // Replacing a letter is left out, because it too often gives another real word.
            let variants: [[Character]] = (1..<letters.count).flatMap { index in
                var shortened = letters
                shortened.remove(at: index)
                var swapped = letters
                swapped.swapAt(index, min(index + 1, letters.count - 1))
                let lengthened: [[Character]] = "abcdefghijklmnopqrstuvwxyz".map { letter in
                    var variant = letters
                    variant.insert(letter, at: index)
                    return variant
                }
                return [shortened, swapped] + lengthened
            }
            return variants.lazy.map { String($0) }.first { postings[$0] != nil } ?? term
        }
        return known.allSatisfy { $0.allSatisfy(\.isNumber) && $0.count < 3 } ? [] : Set(known)
    }

    /// Returns the best documents first.
    package func search(_ terms: Set<String>, embedding: Embedding?, limit: Int) -> [Hit] {
        let total = sum(terms)
        var shares = [Float](repeating: 0, count: entries.count)
        for term in terms.sorted() {
            let share = Float(weight(of: term) / total)
            for posting in postings[term] ?? [] { shares[Int(posting.position)] += share * posting.credit }
        }
        let closeness: [Float] = embedding.map { query in entries.map { Self.closeness(of: $0, to: query) } } ?? []
        let hits: [Hit] = Set(best(of: shares) + best(of: closeness)).compactMap { position in
            guard let entry = entries[position] else { return nil }
            let share = Double(shares[position])
            let covered = entry.headings.map { $0.isEmpty ? 0 : sum($0.intersection(terms)) / sum($0) }.max() ?? 0
            var lexical = max(share * (0.9 + 0.1 * covered), (share * covered).squareRoot())
            if terms.count == 1, let term = terms.first {
                // One word is enough for a suggestion, but for a bot's answer only if it is most of a heading.
                lexical = min(lexical, max(covered, postings[term]?.count == 1 ? 0.58 : 0.5))
            }
            let dense = closeness.isEmpty ? 0 : Double(closeness[position])
            let high = max(lexical, dense)
            let low = min(lexical, dense)
            return Hit(id: entry.id, score: min(high + (1 - high) * low / 2, 1))
        }
        return Array(hits.sorted { ($0.score, $1.id) > ($1.score, $0.id) }.prefix(limit))
    }

    private func sum(_ terms: Set<String>) -> Double { terms.sorted().reduce(0) { $0 + weight(of: $1) } }

    private static func closeness(of entry: Entry?, to query: Embedding) -> Float {
        let cosine = entry?.embeddings.reduce(0) { max($0, $1.similarity(to: query)) } ?? 0
        return Float(min((cosine - cosines.lowerBound) / (cosines.upperBound - cosines.lowerBound), 1))
    }

    private func best(of values: [Float]) -> [Int] {
        var best: [Int] = []
        var floor: Float = 0
        for (position, value) in values.enumerated() where value > floor && entries[position] != nil {
            best.insert(position, at: best.firstIndex { values[$0] < value } ?? best.count)
            if best.count > Self.candidateLimit { floor = values[best.removeLast()] }
        }
        return best
    }
}
