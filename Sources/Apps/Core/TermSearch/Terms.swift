import TextAnalysis

/// The terms of a text: its words, and its pairs of adjacent words.
///
/// A pair finds a rare phrase of common words without reading the rows that merely have the words.
package enum Terms {
    /// Longer runs of letters are no words, and would not fit into the index.
    private static let wordLimit = 60

    package static func words(of text: String) -> [String] { Words.of(text).filter { $0.utf8.count <= wordLimit } }
    package static func pairs(of words: [String]) -> [String] { zip(words, words.dropFirst()).map { "\($0) \($1)" } }

    /// Returns the terms of every text that contains the phrase. Beyond two words, they do not prove a match.
    package static func ofPhrase(_ words: [String]) -> [String] { words.count == 1 ? words : pairs(of: words) }

    /// Returns the words with a space on each side, so that a search for a substring finds only whole words.
    package static func line(of words: [String]) -> String { " \(words.joined(separator: " ")) " }
}
