package import Primitives

extension Instant {
    /// Returns the earlier of two times. Nil means never.
    package static func earlier(_ one: Instant?, _ other: Instant?) -> Instant? {
        guard let one, let other else { return one ?? other }
        return min(one, other)
    }
}
