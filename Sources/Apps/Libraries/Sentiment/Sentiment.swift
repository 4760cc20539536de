/// The attitude that a text expresses.
package enum Sentiment: String, CaseIterable, Codable, Sendable {
    case positive, negative, neutral, unknown

    /// A smaller score in either direction is neutral. A mild word scores 1.
    private static let threshold = 0.75

    /// Classifies a text. The result is unknown for any language but English, and without words or known emoji.
    /// - Parameter language: a tag such as `en-GB`. The text is checked too, because authors' settings are often wrong.
    package init(of text: String, language: String? = nil) {
        let tokens = Token.all(in: text)
        guard Language.isEnglish(tokens, declared: Language.code(of: language)) else {
            self = .unknown
            return
        }
        let score = tokens.split(separator: .sentenceEnd).map { SentenceScore($0).value }.reduce(0, +)
        self = abs(score) < Self.threshold ? .neutral : score > 0 ? .positive : .negative
    }

    /// Classifies a review by its rating. Returns nil unless that is from 1 to 5.
    package init?(stars: Int) {
        guard (1...5).contains(stars) else { return nil }
        self = stars == 3 ? .neutral : stars > 3 ? .positive : .negative
    }
}
