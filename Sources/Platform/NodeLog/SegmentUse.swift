/// The content of a segment that may still be needed.
package struct SegmentUse: Sendable, Equatable {
    package let number: UInt32
    /// The highest entry of each group in it.
    var highest: [UInt32: UInt64] = [:]
    /// A damaged segment is renamed instead of reused.
    var isDamaged = false

    init(number: UInt32) { self.number = number }

    mutating func raise(_ group: UInt32, to index: UInt64) { highest[group] = max(highest[group] ?? 0, index) }
}
