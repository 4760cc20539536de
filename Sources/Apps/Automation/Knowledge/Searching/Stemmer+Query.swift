import Database
import TextAnalysis

extension Stemmer {
    struct Query {
        let terms: Set<String>
        /// Whether it names a code that no article has, although some have a similar one.
        let hasOtherCode: Bool
    }

    /// Neighbouring words that the articles may write as one.
    private struct Pair {
        let words: [String]
        let isHyphenated: Bool

        /// Such as E-1042.
        var isCode: Bool { isHyphenated && words[0].count <= 2 && words[1].allSatisfy(\.isNumber) }
    }

    /// Further unknown words of a query are not corrected.
    private static let correctionLimit = 8
    private static let longestCompound = 30
    /// Filler that can be part of a word, and the verbs that it can end, as in "login".
    private static let particles: Set = ["in", "on", "out", "up", "re"]
    private static let phrasalVerbs: Set = ["log", "sign", "check", "set", "opt", "top", "back", "pick", "plug", "add"]

    /// Returns the terms to search for: without unknown numbers, and with known terms in place of words that are
    /// mistyped, or that the articles join or divide differently, such as "wifi" and "Wi-Fi".
    ///
    /// It varies the words and stems the variants, because a mistyped word often loses another ending than the right one.
    func query(_ text: String, for index: SearchIndex, in database: some SQLExecutor) async throws -> Query {
        let request = Phrases.request(in: text)
        var seen: Set<String> = []
        let words = words(of: request).filter { seen.insert($0).inserted }
        let pairs = pairs(in: request)
        let all = try await stems(of: words + pairs.map { $0.words.joined() }, in: database)
        let stemsByWord = Dictionary(uniqueKeysWithValues: zip(words, all))
        func isKnown(_ stems: [String]) -> Bool { stems.allSatisfy { index.frequency(of: $0) > 0 } }
        var terms = Set(UnspacedText(request).terms(for: index))
        var missingCodes: [String] = []
        var settled: Set<String> = []
        for (pair, joined) in zip(pairs, all.dropFirst(words.count)) {
            let parts: [String] = pair.words.flatMap { stemsByWord[$0] ?? [] }
            let isOneWord = (pair.isHyphenated || Code.isCode(pair.words.joined())) && !index.hasTogether(parts)
            if !joined.isEmpty, isKnown(joined), isOneWord || !isKnown(parts) {
                terms.formUnion(joined)
                settled.formUnion(pair.words)
            } else if pair.isCode, !index.hasTogether(parts) {
                // Its letters alone would find the article on another code.
                missingCodes.append(pair.words.joined())
                settled.formUnion(pair.words)
            }
        }
        var unknown: [(word: String, stems: [String])] = []
        for (word, stems) in zip(words, all) where !settled.contains(word) {
            if isKnown(stems) {
                terms.formUnion(stems)
            } else if isKnown(stems.map(Self.letteredMark)) {
                terms.formUnion(stems.map { String($0.dropFirst()) })
            } else {
                unknown.append((word, stems))
            }
        }
        let corrected = try await corrections(of: unknown, for: index, in: database)
        missingCodes += corrected.missingCodes
        let numbers = missingCodes.flatMap(Code.numbers).filter { isKnown([$0]) }
        terms.formUnion(corrected.terms + numbers)
        return Query(
            terms: terms.allSatisfy { $0.utf8.count < 3 && $0.allSatisfy(\.isNumber) } ? [] : terms,
            hasOtherCode: !numbers.isEmpty || missingCodes.compactMap(Code.series).contains { isKnown([$0]) })
    }

    private func corrections(
        of unknown: [(word: String, stems: [String])], for index: SearchIndex, in database: some SQLExecutor
    ) async throws -> (terms: [String], missingCodes: [String]) {
        let words = unknown.filter { !$0.word.contains(where: \.isNumber) }
        let codes = unknown.filter { $0.word.contains(where: \.isNumber) }
        var terms: [String] = words.dropFirst(Self.correctionLimit).flatMap(\.stems)
        var missingCodes: [String] = []
        let doubtful = Array(words.prefix(Self.correctionLimit) + codes.prefix(Self.correctionLimit))
        let slips: [[[String]]] = doubtful.map { TypingSlips.variants(of: $0.word) }
        let divisions: [[[String]]] = doubtful.map { self.divisions(of: $0.word) }
        let lists: [String] = zip(slips, divisions).flatMap { ($0 + $1).map { $0.joined(separator: " ") } }
        var candidates = try await stems(of: lists, in: database)[...]
        for (position, (word, stems)) in doubtful.enumerated() {
            let retyped = candidates.prefix(slips[position].count)
            let divided = candidates.dropFirst(retyped.count).prefix(divisions[position].count)
            candidates = candidates.dropFirst(retyped.count + divided.count)
            if slips[position].first?.contains(where: isFiller) == true { continue }
            let known = retyped.lazy.map { $0.filter { index.frequency(of: $0) > 0 } }.first { !$0.isEmpty }
            let division = zip(divisions[position], divided).first { $0.count == $1.count && index.hasTogether($1) }
            if let commonest = known?.max(by: { index.frequency(of: $0) < index.frequency(of: $1) }) {
                terms.append(commonest)
            } else if let division {
                terms += division.1
            } else if !word.contains(where: \.isNumber) {
                terms += stems
            } else {
                missingCodes.append(word)
            }
        }
        return (terms, missingCodes)
    }

    private func pairs(in text: String) -> [Pair] {
        func neighbours(in text: String) -> [[String]] {
            let words = allWords(of: text)
            return zip(words, words.dropFirst()).map { [$0, $1] }
        }
        let compounds = text.split(whereSeparator: \.isWhitespace).filter { $0.contains(where: Code.isHyphen) }
        let hyphenated = Set(compounds.flatMap { neighbours(in: String($0)) })
        return neighbours(in: text).map { Pair(words: $0, isHyphenated: hyphenated.contains($0)) }.filter { pair in
            pair.isHyphenated || pair.words.allSatisfy { !isFiller($0) || Self.particles.contains($0) }
        }
    }

    /// Returns the ways to write a word in parts, without filler. A code divides between its letters and digits.
    private func divisions(of word: String) -> [[String]] {
        guard (2...Self.longestCompound).contains(word.count) else { return [] }
        if word.contains(where: \.isNumber) {
            let runs: [Substring] = word.split(whereSeparator: \.isNumber) + word.split { !$0.isNumber }
            return runs.count > 1 ? [runs.map(String.init).filter { !isFiller($0) }] : []
        }
        return word.indices.dropFirst().dropLast().compactMap { cut in
            let parts = [String(word[..<cut]), String(word[cut...])]
            if Self.phrasalVerbs.contains(parts[0]), Self.particles.contains(parts[1]) { return [parts[0]] }
            return parts.contains(where: isFiller) ? nil : parts
        }
    }
}
