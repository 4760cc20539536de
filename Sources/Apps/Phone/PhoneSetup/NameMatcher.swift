import Foundation

/// Finds people by a name that was transcribed from speech, and so may be spelled differently.
package struct NameMatcher: Sendable {
    /// A name is a candidate from this similarity, if it is within the margin of the best.
    private static let threshold = 0.75
    private static let margin = 0.08
    /// A first or last name alone counts a little less than a whole name.
    private static let partialWeight = 0.88
    private static let wordLimit = 20

    private let people: [(id: String, names: [[[UInt8]]])]

    /// - Parameter names: the names of each person.
    package init(_ names: [String: [String]]) {
        people = names.sorted { $0.key < $1.key }.map { ($0.key, $0.value.map(Self.sounds).filter { !$0.isEmpty }) }
    }

    /// Returns the best matches, the best first. Other words may surround the name.
    package func matches(of text: String) -> [String] {
        let heard = Array(Self.sounds(of: text).prefix(Self.wordLimit))
        let runs = heard.indices.flatMap { start in
            (start..<min(start + 4, heard.count)).map { Array(heard[start...$0].joined()) }
        }
        func best(_ name: [UInt8], among runs: [[UInt8]]) -> Double {
            runs.map { Self.similarity($0, name) }.max() ?? 0
        }
        // One word of a longer utterance is no evidence: "Anna Schmidt" must not reach Anna Weber.
        let words = Self.words(of: text).filter { !Self.fillers.contains($0) }
        let alone = words.count == 1 ? Self.sounds(of: words[0]) : []
        let scores = people.map { person in
            let scores = person.names.map { name in
                let whole =
                    name.count == 1
                    ? best(name[0], among: alone)
                    : max(best(Array(name.joined()), among: runs), best(Array(name.reversed().joined()), among: runs))
                return max(whole, Self.partialWeight * (name.map { best($0, among: alone) }.max() ?? 0))
            }
            return (id: person.id, score: scores.max() ?? 0)
        }
        let limit = max(Self.threshold, (scores.map(\.score).max() ?? 0) - Self.margin)
        return scores.filter { $0.score >= limit }.sorted { ($1.score, $0.id) < ($0.score, $1.id) }.map(\.id)
    }

    private static let fillers = Set(
        """
        i d m would like want need to speak talk with please can could connect me call calling for looking \
        hello hi yes um uh mr mrs ms miss dr doctor thanks thank you
        """.split(separator: " ").map(String.init))

    private static func words(of text: String) -> [String] {
        text.folding(options: [.caseInsensitive, .diacriticInsensitive], locale: nil).lowercased().split {
            !$0.isLetter
        }.map(String.init)
    }

    /// Returns each word in a spelling in which letters that sound alike are the same.
    private static func sounds(of text: String) -> [[UInt8]] {
        let spellings =
            [("ph", "f"), ("ck", "k"), ("sch", "sh"), ("dt", "t"), ("th", "t"), ("ce", "se"), ("ci", "si"), ("c", "k")]
            + [("q", "k"), ("x", "ks"), ("z", "s"), ("y", "i"), ("ee", "i"), ("ie", "i"), ("w", "v")]
        return words(of: text).map { word in
            let plain = spellings.reduce(word) { $0.replacing($1.0, with: $1.1) }
            var letters: [UInt8] = []
            for letter in plain.utf8 where letter != letters.last && (letter != UInt8(ascii: "h") || letters.isEmpty) {
                letters.append(letter)
            }
            return letters
        }
    }

    /// One less the edit distance for each letter. One vowel for another counts half.
    private static func similarity(_ left: [UInt8], _ right: [UInt8]) -> Double {
        let length = max(left.count, right.count)
        guard 4 * abs(left.count - right.count) <= length, length > 0 else { return 0 }
        func isVowel(_ letter: UInt8) -> Bool { "aeiou".utf8.contains(letter) }
        var row = (0...right.count).map(Double.init)
        for (place, letter) in left.enumerated() {
            var diagonal = row[0]
            row[0] = Double(place + 1)
            for (index, other) in right.enumerated() {
                let cost: Double = letter == other ? 0 : isVowel(letter) && isVowel(other) ? 0.5 : 1
                let above = row[index + 1]
                row[index + 1] = min(diagonal + cost, row[index] + 1, above + 1)
                diagonal = above
            }
        }
        return 1 - row[right.count] / Double(length)
    }
}
