import Primitives

/// Returns copies of the samples in which a few elements are removed, or replaced by those of a sample.
func mutations<Element>(of samples: [[Element]], count: Int, seed: UInt64) -> [[Element]] {
    var random = SeededRandom(seed: seed)
    let alphabet = samples.flatMap(\.self)
    return (0..<count).map { number in
        var copy = samples[number % samples.count]
        for _ in 0...(number % 3) where !copy.isEmpty {
            let index = Int.random(in: copy.indices, using: &random)
            let inserted = (0..<random.pick(0...2)).compactMap { _ in alphabet.randomElement(using: &random) }
            copy.replaceSubrange(index...index, with: inserted)
        }
        return copy
    }
}
