package import Primitives

/// Exponential backoff with jitter. The delay doubles from `first` to `longest`, and each is drawn between half and all
/// of that value, so that nodes that lost the same peer do not reconnect together.
///
/// With 100 ms and 5 s: 50–100 ms, 100–200 ms, 200–400 ms, … 2.5–5 s.
package struct Backoff {
    package let first: TimeSpan
    package let longest: TimeSpan
    private var attempt = 0
    private var random: SeededRandom

    package init(first: TimeSpan, longest: TimeSpan, seed: UInt64) {
        self.first = first
        self.longest = longest
        random = SeededRandom(seed: seed)
    }

    package mutating func next() -> TimeSpan {
        let whole = min(first * (Int64(1) << Int64(min(attempt, 20))), longest)
        attempt += 1
        return .microseconds(random.pick((whole.microseconds / 2)...max(whole.microseconds, 1)))
    }

    package mutating func reset() { attempt = 0 }
}
