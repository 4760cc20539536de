import AppCore
import TextAnalysis

/// Compares a classifier's guesses with the labels of sentences that it was not trained on.
package struct IntentEvaluation: APIModel {
    struct IntentRecall: APIModel {
        let intent: String
        let examples: Int
        let correct: Int
    }

    struct IntentConfusion: APIModel {
        static let rules = ["sentences": FieldRule(note: "Up to five.")]
        let expected: String
        let predicted: String
        let count: Int
        let sentences: [String]
    }

    package static let rules = [
        "accuracy": FieldRule(note: "The share of sentences whose likeliest intent is right."),
        "calibrationError": FieldRule(
            note: "The mean gap between confidence and accuracy, over ten bins of confidence."),
        "confused": FieldRule(note: "The 20 most frequent pairs."),
    ]

    let sentences: Int
    let accuracy: Double
    let calibrationError: Double
    let confused: [IntentConfusion]
    let intents: [IntentRecall]

    package init(_ results: [(example: TextClassifier.Example, guess: TextClassifier.Guess)]) {
        func share(_ part: Double) -> Double { (part / Double(max(results.count, 1)) * 10_000).rounded() / 10_000 }
        let wrong = results.filter { $0.example.label != $0.guess.label }
        sentences = results.count
        accuracy = share(Double(results.count - wrong.count))
        var gaps = [Double](repeating: 0, count: 10)
        for (example, guess) in results {
            gaps[min(Int(guess.confidence * 10), 9)] += guess.confidence - (example.label == guess.label ? 1 : 0)
        }
        calibrationError = share(gaps.map(abs).reduce(0, +))
        let pairs: [IntentConfusion] = Dictionary(grouping: wrong) { [$0.example.label ?? "", $0.guess.label] }.map {
            IntentConfusion(
                expected: $0[0], predicted: $0[1], count: $1.count, sentences: $1.prefix(5).map(\.example.text))
        }
        confused = Array(
            pairs.sorted { ($1.count, $0.expected, $0.predicted) < ($0.count, $1.expected, $1.predicted) }.prefix(20))
        intents = Dictionary(grouping: results) { $0.example.label ?? "" }.sorted { $0.key < $1.key }.map {
            intent, own in
            IntentRecall(intent: intent, examples: own.count, correct: own.count { $0.guess.label == intent })
        }
    }
}
