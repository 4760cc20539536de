/// Learns labels from example sentences. It uses n-grams, and embeddings if the examples have them.
package struct TextClassifier: Sendable {
    package struct Example: Sendable {
        package let text: String
        /// Nil for a sentence that has none of the labels.
        package let label: String?
        /// Of length one. Either all examples have one, or none.
        package var embedding: [Float]?

        package init(_ text: String, label: String?) {
            self.text = text
            self.label = label
        }
    }

    package struct Guess: Sendable, Equatable {
        package let label: String
        /// The estimated probability that the label is right.
        package let confidence: Double
    }

    private static let folds = 5
    /// With more examples, one fold is enough for the calibration, and a lower cost generalizes better.
    private static let smallLimit = 2_000
    /// The length of an embedding within a vector, beside 1 for the n-grams.
    private static let embeddingWeight: Float = 1.6
    private static let bias: Float = 0.5

    package let labels: [String]
    /// The best guess for each example, by a model that was trained without it. Filled only with `validatesAll`.
    package private(set) var validation: [Int: Guess] = [:]
    private let vocabulary: Vocabulary
    private let dimensions: Int
    private var model: LinearModel
    private var calibration = Calibration(fitting: [])

    /// - Parameter validatesAll: fills ``validation``, which trains five models even for many examples.
    package init(_ examples: [Example], validatesAll: Bool = false) {
        labels = Set(examples.compactMap(\.label)).sorted()
        var vectors: [SparseVector] = []
        let isSmall = examples.count <= Self.smallLimit
        vocabulary = Vocabulary(examples.map(\.text), isSmall: isSmall, vectors: &vectors)
        dimensions = examples.first?.embedding?.count ?? 0
        let features = vocabulary.count + dimensions + 1
        let classes = labels.count
        let cost: Float = isSmall ? 2 : dimensions == 0 ? 1 : 0.5
        model = LinearModel(features: 0, classes: classes, examples: 0, cost: cost)
        vectors = zip(vectors, examples).map { complete($0, $1.embedding) }

        let numbers = Dictionary(uniqueKeysWithValues: zip(labels, 0...))
        let targets: [Int] = examples.map { $0.label.flatMap { numbers[$0] } ?? classes }
        var seen = [Int](repeating: 0, count: classes + 1)
        let folds: [Int] = targets.map { target in
            seen[target] += 1
            return (seen[target] + target) % Self.folds
        }
        var held: [(example: Int, sample: Calibration.Sample)] = []
        for fold in 0..<(validatesAll || isSmall ? Self.folds : 1) {
            model = LinearModel(features: features, classes: classes, examples: examples.count, cost: cost)
            model.train(on: examples.indices.filter { folds[$0] != fold }, of: vectors, labels: targets)
            for index in examples.indices where folds[index] == fold {
                held.append((index, .init(scores: model.scores(of: vectors[index]), label: targets[index])))
            }
        }
        model.train(on: Array(examples.indices), of: vectors, labels: targets)
        calibration = Calibration(fitting: held.map(\.sample))
        for (example, sample) in held where validatesAll { validation[example] = ranking(sample.scores).first }
    }

    /// Returns all labels, the likeliest first. All confidences are low for a text that has none of them.
    package func guesses(for text: String, embedding: [Float]? = nil) -> [Guess] {
        ranking(model.scores(of: complete(vocabulary.vector(of: text), embedding)))
    }

    private func ranking(_ scores: [Float]) -> [Guess] {
        zip(labels, calibration.probabilities(of: scores)).map(Guess.init).sorted { $0.confidence > $1.confidence }
    }

    private func complete(_ grams: SparseVector, _ embedding: [Float]?) -> SparseVector {
        let dense: [Float] = [Self.bias] + (embedding ?? []).prefix(dimensions).map { $0 * Self.embeddingWeight }
        let features = dense.indices.map { Int32(vocabulary.count + $0) }
        return SparseVector(features: grams.features + features, weights: grams.weights + dense)
    }
}
