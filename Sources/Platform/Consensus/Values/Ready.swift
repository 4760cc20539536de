/// A write to stable storage. Writes must be carried out in token order.
///
/// Its parts apply in this order. If `snapshot` is set, the entries up to its index are dropped and the log starts
/// after it. The entries from `truncateFrom` on are dropped. `entries` are appended. `hardState` replaces the previous
/// one. Truncated entries are known not to be executed, unless they are appended again.
public struct StorageWrite: Hashable, Sendable {
    /// The token to pass to ``RaftGroup/persisted(_:)``. Tokens ascend.
    public let token: WriteToken
    public let hardState: HardState?
    public let snapshot: SnapshotMark?
    public let truncateFrom: UInt64?
    public let entries: [LogEntry]
}

/// Identifies a write of one ``RaftGroup`` value.
public struct WriteToken: Hashable, Comparable, Sendable, CustomStringConvertible {
    let number: UInt64

    /// The token of a write that no group waits for.
    public static let nothing = WriteToken(number: 0)

    public static func < (left: WriteToken, right: WriteToken) -> Bool { left.number < right.number }
    public var description: String { "w\(number)" }
}

/// A replica's role (Raft paper, 5.1; thesis, 9.6 for the pre-candidate).
public enum RaftRole: String, Sendable {
    case follower, preCandidate, candidate, leader
}

/// What a replica believes about leadership; it is lost in a restart.
public struct SoftState: Hashable, Sendable {
    public let role: RaftRole
    public let term: UInt64
    public let leader: ReplicaID?
}

/// A read that may be served once everything up to `index` is applied (thesis, 6.4).
public struct ReadIndex: Hashable, Sendable {
    public let id: UInt64
    public let index: UInt64
}

/// A follower that needs a snapshot; the driver streams one at least as new as `mark` and reports with
/// ``RaftGroup/snapshotSent(to:succeeded:)``.
public struct SnapshotOrder: Hashable, Sendable {
    public let to: ReplicaID
    public let mark: SnapshotMark
}

/// Something that correct replicas never do. The driver stops the group and reports it.
public enum InvariantViolation: Hashable, Sendable {
    /// Another replica leads in the term in which this one leads (Raft paper, 5.2).
    case secondLeader(ReplicaID, term: UInt64)
}

/// All pending output of a group.
///
/// The messages may be sent before the write is carried out. The group itself holds back the messages that depend on a
/// durable write.
public struct Ready: Sendable {
    public var write: StorageWrite?
    public var messages: [RaftMessage]
    /// To be applied in order, each exactly once in the life of this value; then call ``RaftGroup/applied(upTo:)``.
    /// They are committed, but this replica's own copy may still be on its way to the disk.
    public var committed: [LogEntry]
    /// Set only if it has changed.
    public var softState: SoftState?
    public var readIndexes: [ReadIndex]
    /// Reads that this replica cannot serve; ask the leader.
    public var failedReads: [UInt64]
    public var snapshotsToSend: [SnapshotOrder]
    public var violations: [InvariantViolation]

    init(_ pending: RaftGroup.Pending, write: StorageWrite?, committed: [LogEntry], softState: SoftState?) {
        self.write = write
        messages = pending.messages
        self.committed = committed
        self.softState = softState
        readIndexes = pending.readIndexes
        failedReads = pending.failedReads
        snapshotsToSend = pending.snapshotsToSend
        violations = pending.violations
    }

    public var isEmpty: Bool {
        write == nil && messages.isEmpty && committed.isEmpty && softState == nil && readIndexes.isEmpty
            && failedReads.isEmpty && snapshotsToSend.isEmpty && violations.isEmpty
    }
}
