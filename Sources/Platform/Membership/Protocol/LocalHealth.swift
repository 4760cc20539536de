internal import Primitives

/// The local health score, which rises when this node misses its own deadlines (Lifeguard, section IV-A). 0 is healthy.
/// An unhealthy node gives others more time before it suspects them.
struct LocalHealth: Sendable, Hashable {
    private(set) var score = 0
    let maximum: Int

    init(maximum: Int) { self.maximum = maximum }

    mutating func worsen(by steps: Int = 1) { score = min(maximum, score + max(0, steps)) }
    mutating func improve() { score = max(0, score - 1) }

    func scaled(_ span: TimeSpan) -> TimeSpan { span * Int64(score + 1) }
}
