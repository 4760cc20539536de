/// Checks that a model's text says only what its sources say.
package enum Grounding {
    /// The "t" is that of "can't".
    private static let negations: Set = ["no", "not", "t", "cannot", "never", "nicht", "kein", "keine", "pas", "nunca"]

    /// Returns whether at least `share` of the text's words, and all of its numbers and addresses, are in the sources.
    package static func isSupported(_ text: String, by sources: [String], share: Double) -> Bool {
        let source = sources.joined(separator: "\n")
        let roots = Words.roots(of: text)
        let known = Set(Words.roots(of: source))
        guard Set(roots).count * 3 > roots.count,
            Double(roots.count(where: known.contains)) >= share * Double(roots.count)
        else { return false }
        let words = Set(Words.of(source))
        guard Words.of(text).allSatisfy({ !$0.contains(where: \.isNumber) || words.contains($0) }) else { return false }
        return text.split(whereSeparator: \.isWhitespace).allSatisfy { token in
            var address = token.drop { "(<\"'".contains($0) }
            while let last = address.last, ".,;:!?)>\"'".contains(last) { address.removeLast() }
            let isAddress = address.contains("@") || address.split(separator: ".").dropFirst().contains { $0.count > 1 }
            return !isAddress || source.contains(address)
        }
    }

    /// Returns whether a sentence is negated while the source's most similar sentence is not, or the other way round.
    package static func contradicts(_ text: String, _ sources: [String]) -> Bool {
        func isNegated(_ sentence: String) -> Bool { Words.of(sentence).contains(where: negations.contains) }
        let originals = sources.flatMap(Words.sentences).map {
            (roots: Set(Words.roots(of: $0)), isNegated: isNegated($0))
        }
        return Words.sentences(of: text).contains { sentence in
            let roots = Words.roots(of: sentence)
            let shared = originals.map { $0.roots.intersection(roots).count }
            let most = shared.max()
            let nearest = originals.indices.filter { shared[$0] == most }
            return !roots.isEmpty && nearest.allSatisfy { originals[$0].isNegated != isNegated(sentence) }
        }
    }

    /// Returns whether the text repeats five consecutive words of another, such as a prompt.
    package static func quotes(_ text: String, from other: String) -> Bool {
        func runs(_ text: String) -> Set<ArraySlice<String>> {
            let words = Words.of(text)
            return Set(words.indices.dropLast(4).map { words[$0..<$0 + 5] })
        }
        return !runs(text).isDisjoint(with: runs(other))
    }
}
