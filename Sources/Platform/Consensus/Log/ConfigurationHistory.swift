import Primitives

/// The configurations in a log, as a stack. The last one takes effect as soon as its entry is appended, and is rolled
/// back if the entry is truncated (Raft paper, 6).
@usableFromInline struct ConfigurationHistory: Sendable {
    struct Item: Sendable, Hashable {
        let index: UInt64
        let configuration: GroupConfiguration
    }

    /// In the order of the log and never empty; the first is that of the snapshot.
    private(set) var items: [Item]
    /// Rises whenever another configuration may have come into force.
    @usableFromInline private(set) var revision: UInt64 = 0

    init(_ mark: SnapshotMark) {
        items = [Item(index: mark.configurationIndex, configuration: mark.configuration)]
    }

    /// Rebuilds the history from a log after a restart.
    init(_ restored: Restored) throws(RestoreError) {
        self.init(restored.snapshot)
        for entry in restored.entries where entry.kind == .configuration {
            guard let configuration = try? GroupConfiguration(decoding: entry.payload), configuration != .nobody else {
                throw .configuration(index: entry.index)
            }
            append(configuration, at: entry.index)
        }
    }

    var current: Item { items[items.count - 1] }
    @usableFromInline var currentIndex: UInt64 { items[items.count - 1].index }
    @usableFromInline var currentDecision: UInt64 { items[items.count - 1].configuration.decision }

    @usableFromInline func count(after index: UInt64) -> Int { items.indices.count { items[$0].index > index } }

    mutating func append(_ configuration: GroupConfiguration, at index: UInt64) {
        items.append(Item(index: index, configuration: configuration))
        revision += 1
    }

    /// Rolls back the configurations of the entries from `index` on.
    mutating func truncate(from index: UInt64) {
        while items.count > 1, current.index >= index { items.removeLast() }
        revision += 1
    }

    /// The configuration in force at an index, or the oldest known.
    func item(at index: UInt64) -> Item { items.last { $0.index <= index } ?? items[0] }

    /// Whether a replica has a vote in the configuration at an index or in any later one.
    func hasVoter(_ replica: ReplicaID, since index: UInt64) -> Bool {
        for item in items.reversed() {
            if item.configuration.isVoter(replica) { return true }
            if item.index <= index { return false }
        }
        return false
    }

    /// Drops the configurations before the one in effect at `index`.
    mutating func compact(to index: UInt64) {
        let kept = items.filter { $0.index > index }
        items = [item(at: index)] + kept
    }

    /// Restarts from a snapshot, whose configuration replaces all those at or before its index. Later ones are retained
    /// if the later entries are.
    mutating func restart(at mark: SnapshotMark, keepingLater: Bool) {
        let later = keepingLater ? items.filter { $0.index > mark.index } : []
        items = ConfigurationHistory(mark).items + later
        revision += 1
    }
}
