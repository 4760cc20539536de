package import Primitives

/// Chooses the format of a new cluster: the newest that all founders support.
package struct FoundingFormat: Sendable {
    /// How long to wait for founders that have not connected. One that comes later must support the chosen format.
    package static let gracePeriod = TimeSpan.seconds(2)

    private var format: FormatVersion
    private var awaited: Set<NodeID>
    private var deadline: Instant?

    package init(preferred: FormatVersion, otherFounders: [NodeID]) {
        format = preferred
        awaited = Set(otherFounders)
    }

    /// Records the range from a peer's handshake.
    package mutating func connected(_ peer: NodeID, supporting range: FormatRange) {
        awaited.remove(peer)
        if range.newest < format.floor { format = FormatVersion(floor: range.newest) ?? .oldest }
    }

    /// Returns nil while founders are awaited. The first call starts the grace period.
    package mutating func choose(at now: Instant) -> FormatVersion? {
        let deadline = deadline ?? now + Self.gracePeriod
        self.deadline = deadline
        return awaited.isEmpty || now >= deadline ? format : nil
    }
}
