internal import Consensus
internal import NodeLog
internal import Primitives

/// How far a group is with its own snapshots.
struct SnapshotProgress {
    enum Phase {
        case idle
        /// Waits until fewer are under way.
        case queued
        /// The shard was asked for its state up to this index.
        case asked(UInt64)
        /// The state waits until the log beside it is on stable storage so far.
        case held(UInt64, CommittedState)
        case saving
    }

    var phase = Phase.idle
    /// What the newest one covers.
    var index: UInt64 = 0
    /// Bytes of records committed since its state was taken.
    var bytes = 0
    /// Bytes of its state: a large state is stored more seldom, so that snapshots cost no more than the log.
    var size = 0
    /// The tick at which its file was last doubted.
    var doubtedAt: UInt64?
    /// The next one is stored though nothing was committed since.
    var isRenewed = false
    /// What was found at the start, for the shard when it is opened.
    var restored: GroupSnapshot?

    var isIdle: Bool { if case .idle = phase { true } else { false } }

    /// How many times what makes a snapshot due this group waits for, from 1 to 1.5: groups that grow alike are not all stored
    /// at once.
    private let stagger: Double

    init(_ found: GroupSnapshot?, of shard: ShardID) {
        stagger = 1 + Double(StableHash.combine(UInt64(shard.number), 0) >> 11) / Double(1 << 54)
        restored = found
        index = found?.mark.index ?? 0
        size = found?.state.count ?? 0
    }

    /// Whether enough was committed for a new one.
    func isDue(every limit: Int) -> Bool { isIdle && Double(bytes) >= Double(max(limit, size)) * stagger }
}

/// What a node has done with snapshots since its start.
public struct SnapshotCounters: Sendable, Equatable {
    /// Own states put on the shelf, and those that could not be.
    public var stored: UInt64 = 0
    public var failed: UInt64 = 0
    /// Transfers to followers that ended well, and those that did not.
    public var sent: UInt64 = 0
    public var unsent: UInt64 = 0
    /// States of peers that replaced this node's.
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

/// A snapshot on its way to a follower.
struct SnapshotTransfer {
    /// The follower of one group.
    struct Receiver: Hashable {
        let shard: ShardID
        let replica: ReplicaID
    }

    let mark: StoredMark
    let node: NodeID
    /// When it last got on.
    var movedAt: Instant
}
