internal import Consensus
internal import NodeLog
internal import Primitives

/// The progress of a group's local snapshots.
struct SnapshotProgress {
    enum Phase {
        case idle
        /// Waits until fewer snapshots are in progress.
        case queued
        /// The shard was asked for its state up to this index.
        case asked(UInt64)
        /// The state waits until the log is durable up to this index.
        case held(UInt64, CommittedState)
        case saving
    }

    var phase = Phase.idle
    /// The index of the newest snapshot.
    var index: UInt64 = 0
    /// The bytes of records committed since the newest snapshot.
    var bytes = 0
    /// The size of the newest snapshot. A large state is stored less often, so that snapshots cost no more than the
    /// log.
    var size = 0
    /// The tick at which its file was last suspected of damage.
    var doubtedAt: UInt64?
    /// Forces a new snapshot even if nothing has been committed since the last one.
    var isRenewed = false
    /// The snapshot found at startup, until the shard opens.
    var restored: GroupSnapshot?
    private(set) var quiet = QuietLog()
    var pace = SnapshotPace()

    var isIdle: Bool { if case .idle = phase { true } else { false } }

    /// A factor from 1 to 1.5 on this group's snapshot threshold, so that groups that grow alike are not all stored at
    /// once.
    private let stagger: Double

    init(_ found: GroupSnapshot?, of shard: ShardID) {
        stagger = 1 + Double(StableHash.combine(UInt64(shard.number), 0) >> 11) / Double(1 << 54)
        restored = found
        index = found?.mark.index ?? 0
        size = found?.state.count ?? 0
    }

    /// Whether enough was committed for a new one.
    func isDue(every limit: Int, at now: @autoclosure () -> Instant) -> Bool {
        let excess = Double(bytes) - Double(max(limit, size)) * stagger
        return isIdle && excess >= 0 && !pace.postpones(excess: Int(excess), limit: limit, at: now())
    }

    /// Whether nothing was committed since the last call, and a new one would free much memory.
    mutating func isDueWhileQuiet(every limit: Int) -> Bool { quiet.check(bytes: bytes, threshold: max(limit, size)) }
}

/// A node's snapshot counters since it started.
public struct SnapshotCounters: Sendable, Equatable {
    /// Local snapshots that were stored, and that could not be stored.
    public var stored: UInt64 = 0
    public var failed: UInt64 = 0
    /// Transfers to followers that succeeded, and that failed.
    public var sent: UInt64 = 0
    public var unsent: UInt64 = 0
    /// Snapshots from peers that replaced this node's state.
    public var installed: UInt64 = 0

    public init() {}

    public mutating func add(_ other: SnapshotCounters) {
        stored += other.stored
        failed += other.failed
        sent += other.sent
        unsent += other.unsent
        installed += other.installed
    }
}

/// A snapshot that is being sent to a follower.
struct SnapshotTransfer {
    /// The follower of one group.
    struct Receiver: Hashable {
        let shard: ShardID
        let replica: ReplicaID
    }

    let mark: StoredMark
    let node: NodeID
    /// When the transfer last made progress.
    var movedAt: Instant
}
