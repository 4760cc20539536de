internal import Synchronization

/// Counts the work of the shards that a node leads, since the node started.
package final class WorkCounters: Sendable {
    package enum Kind: Sendable {
        case decisions, localMessages, streamMessages, acknowledgements, eventEncodings
    }

    private let decisions = Atomic<Int>(0)
    private let localMessages = Atomic<Int>(0)
    private let streamMessages = Atomic<Int>(0)
    private let acknowledgements = Atomic<Int>(0)
    private let eventEncodings = Atomic<Int>(0)

    package subscript(kind: Kind) -> Int { count(kind, 0) }

    /// Returns the new total.
    @discardableResult func count(_ kind: Kind, _ amount: Int = 1) -> Int {
        switch kind {
        case .decisions: decisions.add(amount, ordering: .relaxed).newValue
        case .localMessages: localMessages.add(amount, ordering: .relaxed).newValue
        case .streamMessages: streamMessages.add(amount, ordering: .relaxed).newValue
        case .acknowledgements: acknowledgements.add(amount, ordering: .relaxed).newValue
        case .eventEncodings: eventEncodings.add(amount, ordering: .relaxed).newValue
        }
    }
}
