import Foundation

/// The weights of a text's features, ordered by feature.
struct SparseVector: Sendable {
    var features: [Int32] = []
    var weights: [Float] = []
}

/// Turns texts into TF-IDF vectors of word 1- and 2-grams and of character 2- to 5-grams.
struct Vocabulary: Sendable {
    /// Later words of a text are ignored.
    private static let wordLimit = 400
    /// Further features are treated as unknown. This bounds a model's memory.
    private static let sizeLimit = 200_000

    /// The features by their hashes.
    private var features: [UInt64: Int32] = [:]
    private var rarity: [Float] = []
    private var isWord: [Bool] = []
    private let unknownRarity: Float
    /// Few examples cannot show that filler is common, so it then counts only as words.
    private let ignored: Set<String>

    var count: Int { rarity.count }

    /// Learns the features of these texts, and returns their vectors in `vectors`.
    init(_ texts: [String], isSmall: Bool, vectors: inout [SparseVector]) {
        ignored = isSmall ? Words.filler : []
        unknownRarity = log(Float(texts.count + 1) / 2) + 1
        var counted: [SparseVector] = []
        for text in texts {
            var found: [Int32] = []
            Self.forEachGram(of: text, ignoring: ignored) { hash, word in
                if let feature = features[hash] { return found.append(feature) }
                guard isWord.count < Self.sizeLimit else { return }
                features[hash] = Int32(isWord.count)
                found.append(Int32(isWord.count))
                isWord.append(word)
            }
            counted.append(Self.counting(found))
        }
        var frequencies = [Float](repeating: 1, count: isWord.count)
        for vector in counted { for feature in vector.features { frequencies[Int(feature)] += 1 } }
        rarity = frequencies.map { log(Float(texts.count + 1) / $0) + 1 }
        vectors = counted.map { weighing($0, unknown: (0, 0)) }
    }

    /// Unknown features count towards the vector's length, so that an unfamiliar text gets low scores.
    func vector(of text: String) -> SparseVector {
        var found: [Int32] = []
        var unknown = (words: Float(0), characters: Float(0))
        Self.forEachGram(of: text, ignoring: ignored) { hash, word in
            if let feature = features[hash] { return found.append(feature) }
            if word { unknown.words += 1 } else { unknown.characters += 1 }
        }
        return weighing(Self.counting(found), unknown: unknown)
    }

    /// Gives the words and the characters half of the squared length each.
    private func weighing(_ counts: SparseVector, unknown: (words: Float, characters: Float)) -> SparseVector {
        var vector = counts
        var square = unknownRarity * unknownRarity
        var words = unknown.words * square
        var characters = unknown.characters * square
        for (index, feature) in counts.features.enumerated() {
            vector.weights[index] = (1 + log(counts.weights[index])) * rarity[Int(feature)]
            square = vector.weights[index] * vector.weights[index]
            if isWord[Int(feature)] { words += square } else { characters += square }
        }
        words = (2 * words).squareRoot()
        characters = (2 * characters).squareRoot()
        for (index, feature) in counts.features.enumerated() {
            vector.weights[index] /= isWord[Int(feature)] ? words : characters
        }
        return vector
    }

    private static func counting(_ found: [Int32]) -> SparseVector {
        var vector = SparseVector()
        for feature in found.sorted() {
            if vector.features.last == feature {
                vector.weights[vector.weights.count - 1] += 1
            } else {
                vector.features.append(feature)
                vector.weights.append(1)
            }
        }
        return vector
    }

    /// Calls `body` with each n-gram's FNV-1a hash, and whether it consists of words.
    private static func forEachGram(of text: String, ignoring ignored: Set<String>, _ body: (UInt64, Bool) -> Void) {
        func mix(_ hash: UInt64, _ value: UInt32) -> UInt64 { (hash ^ UInt64(value)) &* 0x100_0000_01B3 }
        let basis: UInt64 = 0xCBF2_9CE4_8422_2325
        var previous: UInt64?
        for given in Words.of(text).prefix(wordLimit) {
            // The value of a number says nothing about an intent.
            let word = given.utf8.contains { (48...57).contains($0) } ? "0" + given.filter(\.isLetter) : given
            let padded: [UInt32] = [32] + word.unicodeScalars.prefix(40).map(\.value) + [32]
            let hash = padded.reduce(~basis, mix)
            body(hash, true)
            if let previous { body(padded.reduce(previous, mix), true) }
            previous = hash
            if ignored.contains(word) { continue }
            for start in padded.indices {
                var gram = mix(basis, padded[start])
                for next in padded[(start + 1)...].prefix(4) {
                    gram = mix(gram, next)
                    body(gram, false)
                }
            }
        }
    }
}
