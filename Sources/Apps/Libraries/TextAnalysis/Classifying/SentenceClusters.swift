import Foundation

/// Groups sentences that share their rarer words.
package enum SentenceClusters {
    package struct Cluster: Sendable {
        /// The most frequent words, without filler.
        package let keywords: [String]
        /// Positions in the input.
        package let members: [Int]
    }

    /// The least cosine between a sentence and the centre of its cluster.
    private static let similarity = 0.35

    /// Returns the clusters, largest first. Sentences that consist of filler are left out.
    package static func of(_ sentences: [String]) -> [Cluster] {
        let roots: [Set<String>] = sentences.map { Set(Words.roots(of: $0).filter { !$0.contains(where: \.isNumber) }) }
        var frequencies: [String: Double] = [:]
        for root in roots.joined() { frequencies[root, default: 0] += 1 }
        // A word that occurs once cannot join two sentences, and so should not keep them apart.
        let weights = frequencies.mapValues { $0 == 1 ? 0.5 : log(1 + Double(sentences.count) / $0) }
        var members: [[Int]] = []
        var squares: [Double] = []
        /// The sum of each cluster's vectors, by word.
        var sums: [String: [Int: Double]] = [:]
        for (index, words) in roots.enumerated() where !words.isEmpty {
            let length = words.sorted().reduce(0) { $0 + pow(weights[$1] ?? 0, 2) }.squareRoot()
            let vector: [(word: String, weight: Double)] = words.sorted().map { ($0, (weights[$0] ?? 0) / length) }
            var products: [Int: Double] = [:]
            for (word, weight) in vector {
                for (cluster, sum) in sums[word] ?? [:] { products[cluster, default: 0] += weight * sum }
            }
            let nearest = products.map { ($0.value / squares[$0.key].squareRoot(), -$0.key) }.max(by: <)
            let cluster = nearest.flatMap { $0.0 >= similarity ? -$0.1 : nil } ?? members.count
            if cluster == members.count {
                members.append([])
                squares.append(0)
            }
            members[cluster].append(index)
            squares[cluster] += 1 + 2 * (products[cluster] ?? 0)
            for (word, weight) in vector { sums[word, default: [:]][cluster, default: 0] += weight }
        }
        return members.sorted { $0.count > $1.count }.map { group in
            Cluster(keywords: keywords(of: group.map { sentences[$0] }), members: group)
        }
    }

    private static func keywords(of sentences: [String]) -> [String] {
        let words = sentences.flatMap(Words.of).filter { !Words.filler.contains($0) && !$0.contains(where: \.isNumber) }
        var counts: [String: Int] = [:]
        var order: [String] = []
        for word in words {
            if counts[word] == nil { order.append(word) }
            counts[word, default: 0] += 1
        }
        return Array(order.sorted { counts[$0] ?? 0 > counts[$1] ?? 0 }.prefix(3))
    }
}
