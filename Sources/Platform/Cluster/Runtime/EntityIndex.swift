package import Primitives

/// An inverted index from terms to the keys of one kind of entity, in key order.
package struct EntityIndex: Equatable {
    private struct Posting: Comparable {
        let term: UInt64
        let key: EntityKey

        static func < (left: Self, right: Self) -> Bool {
            left.term == right.term ? left.key < right.key : left.term < right.term
        }
    }

    private var postings = TreeSet<Posting>()

    package init() {}

    package mutating func update(_ key: EntityKey, from old: [IndexTerm], to new: [IndexTerm]) {
        for term in old where !new.contains(term) { postings.remove(Posting(term: term.hash, key: key)) }
        for term in new where !old.contains(term) { postings.insert(Posting(term: term.hash, key: key)) }
    }

    /// Returns the first matching keys after `after`.
    ///
    /// Each clause in turn skips to its first key at or after the candidate, so the rarest clause bounds the cost.
    /// - Precondition: the query has a clause.
    package func keys(matching query: IndexQuery, after: String, limit: Int) -> [String] {
        precondition(!query.clauses.isEmpty, "an index query needs a clause")
        var keys: [String] = []
        var candidate = Self.successor(of: after)
        while keys.count < limit {
            let start = candidate
            for clause in query.clauses {
                guard let next = clause.compactMap({ firstKey(of: $0, from: candidate) }).min() else { return keys }
                candidate = next
            }
            guard candidate == start else { continue }
            let key = candidate.text
            keys.append(key)
            candidate = Self.successor(of: key)
        }
        return keys
    }

    private func firstKey(of term: IndexTerm, from key: EntityKey) -> EntityKey? {
        postings.first(from: Posting(term: term.hash, key: key)).flatMap { $0.term == term.hash ? $0.key : nil }
    }

    private static func successor(of key: String) -> EntityKey { EntityKey(key + "\0") }
}
