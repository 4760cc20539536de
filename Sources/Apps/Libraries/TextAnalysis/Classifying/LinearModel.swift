import Primitives

/// One linear support vector machine for each class, with the squared hinge loss.
///
/// Training is dual coordinate descent (Hsieh et al., ICML 2008). All classes learn in the same pass over the examples,
/// and a feature's weights for all classes are adjacent, so that scoring uses vector instructions.
struct LinearModel: Sendable {
    private typealias Lane = SIMD8<Float>

    /// Training stops when no example's gradient is larger, or after the limit of passes.
    private static let tolerance: Float = 0.1
    private static let passLimit = 12

    /// The cost of a margin violation.
    private let cost: Float
    private let classes: Int
    private let lanes: Int
    private var weights: [Lane]
    /// The dual variable of each example and class, so that training can continue with more examples.
    private var duals: [Float]

    init(features: Int, classes: Int, examples: Int, cost: Float) {
        self.cost = cost
        self.classes = classes
        lanes = (classes + Lane.scalarCount - 1) / Lane.scalarCount
        weights = Array(repeating: .zero, count: features * lanes)
        duals = Array(repeating: 0, count: examples * classes)
    }

    func scores(of vector: SparseVector) -> [Float] {
        var sums = [Lane](repeating: .zero, count: lanes)
        weights.withUnsafeBufferPointer { weights in
            sums.withUnsafeMutableBufferPointer { sums in
                for (feature, value) in zip(vector.features, vector.weights) {
                    let row = Int(feature) &* sums.count
                    for lane in sums.indices { sums[lane] += weights[row &+ lane] * value }
                }
            }
        }
        return sums.withUnsafeBytes { Array($0.bindMemory(to: Float.self).prefix(classes)) }
    }

    /// Trains on the chosen examples. One whose label is no class is a negative example for all of them.
    mutating func train(on chosen: [Int], of vectors: [SparseVector], labels: [Int]) {
        // A fixed seed makes every instance train the same model.
        var order = chosen
        var random = SeededRandom(seed: 1)
        let ridge = 1 / (2 * cost)
        let width = lanes * Lane.scalarCount
        var changes: [(index: Int, step: Float)] = []
        for _ in 0..<Self.passLimit {
            order.shuffle(using: &random)
            var largest: Float = 0
            for example in order {
                let vector = vectors[example]
                let curvature = vector.weights.reduce(ridge) { $0 + $1 * $1 }
                changes.removeAll(keepingCapacity: true)
                for (index, score) in scores(of: vector).enumerated() {
                    let sign: Float = index == labels[example] ? 1 : -1
                    let dual: Float = duals[example * classes + index]
                    let gradient = sign * score - 1 + ridge * dual
                    guard gradient < 0 || dual > 0 else { continue }
                    let updated = max(dual - gradient / curvature, 0)
                    largest = max(largest, abs(gradient))
                    duals[example * classes + index] = updated
                    changes.append((index, sign * (updated - dual)))
                }
                weights.withUnsafeMutableBytes { bytes in
                    let flat = bytes.bindMemory(to: Float.self)
                    for (feature, value) in zip(vector.features, vector.weights) {
                        for change in changes { flat[Int(feature) &* width &+ change.index] += change.step * value }
                    }
                }
            }
            if largest < Self.tolerance { break }
        }
    }
}
