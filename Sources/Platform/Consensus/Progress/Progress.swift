/// A leader's view of one member, which may be itself (Raft paper, figure 2: `matchIndex`, `nextIndex`).
struct Progress: Sendable {
    enum State: Hashable, Sendable {
        /// Searching for the position where the logs match, one message at a time.
        case probe
        /// Pipelining entries without waiting for responses.
        case replicate
        /// Waiting for the driver to transfer a snapshot at this index.
        case snapshot(UInt64)
    }

    let id: ReplicaID
    var match: UInt64 = 0
    var next: UInt64
    var state = State.probe
    /// Set while a probe has had no response. A heartbeat response allows the next probe.
    var isPaused = false
    /// An empty message is to be sent, to find out whether earlier ones were lost.
    var isNudged = false
    var inflight = InflightWindow()
    /// The leader's tick of the member's last response in this term.
    var heardAt: Int
    /// The commit index that the member has confirmed.
    var commitKnown: UInt64 = 0
    /// The last awaited commit that was announced to the member.
    var commitAnnounced: UInt64 = 0
    /// The last round of heartbeats that the member responded to.
    var round: UInt64 = 0
    var isVoter = false
    var isOutgoing = false

    init(_ id: ReplicaID, next: UInt64, heardAt: Int) {
        self.id = id
        self.next = next
        self.heardAt = heardAt
    }

    mutating func probe(from index: UInt64) {
        state = .probe
        next = max(index, match + 1)
        isPaused = false
        isNudged = false
        inflight.reset()
    }

    mutating func replicate() {
        state = .replicate
        next = match + 1
        isPaused = false
        inflight.reset()
    }

    /// Records an accepted append. Returns false if it has no new information.
    mutating func accepted(_ index: UInt64, base: UInt64) -> Bool {
        let hasAdvanced = index > match
        match = max(match, index)
        next = max(next, match + 1)
        switch state {
        case .probe:
            replicate()
            return true
        case .replicate:
            inflight.free(upTo: index)
        case .snapshot:
            if match >= base { replicate() }
        }
        return hasAdvanced
    }
}
