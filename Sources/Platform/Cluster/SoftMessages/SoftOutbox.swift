internal import Primitives

/// Numbers the soft messages to one peer, and tracks their shards until the peer confirms them. It stores no message.
struct SoftOutbox {
    struct Route: Hashable {
        let source: ShardID
        let target: ShardID
    }

    private var firstUnconfirmed: UInt64
    private var next: UInt64
    /// The value of `next` at the last tick. Another thread may still be passing a later message to the link.
    private var sentEnd: UInt64
    private var lastNumbers: [Route: UInt64] = [:]
    private var isChecking = false

    /// - Parameter seed: differs at each start of the node, so that the numbers do too. No number is 0.
    init(seed: UInt64) {
        next = seed / 2 + 1
        firstUnconfirmed = next
        sentEnd = next
    }

    mutating func number(_ route: Route) -> UInt64 {
        defer { next += 1 }
        lastNumbers[route] = next
        return next
    }

    /// Returns the numbers to check with the peer now, if any. One check is in flight at a time.
    mutating func tick(mayCheck: Bool) -> Range<UInt64>? {
        defer { sentEnd = next }
        guard mayCheck, !isChecking, firstUnconfirmed < sentEnd else { return nil }
        isChecking = true
        return firstUnconfirmed..<sentEnd
    }

    /// Ends a check, and returns the routes that may have lost a message.
    /// - Parameter receipt: nil if the peer did not reply in time. The next check then includes these numbers, because
    ///   repeats would only add to the load of a slow peer.
    mutating func finish(_ numbers: Range<UInt64>, _ receipt: SoftReceipt?) -> Set<Route> {
        isChecking = false
        guard let receipt else { return [] }
        let lost = Set(lastNumbers.keys.filter { receipt.hasGap || receipt.refused.contains($0.target) })
        lastNumbers = lastNumbers.filter { $0.value >= numbers.upperBound }
        firstUnconfirmed = numbers.upperBound
        return lost
    }
}
