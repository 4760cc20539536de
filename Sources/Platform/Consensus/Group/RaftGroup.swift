import Primitives

/// One replica of one Raft group, as a pure value (Ongaro and Ousterhout, "In Search of an Understandable Consensus
/// Algorithm", 2014; Ongaro's thesis, 2014).
///
/// Inputs are mutating methods, and their outputs accumulate until ``takeReady()``. The group has no clock, disk,
/// network or application, and is deterministic given its inputs and seed. A driver calls a group's methods one at a
/// time. After each input or batch of inputs, it takes the ``Ready`` and carries it out.
///
/// The type is noncopyable, because reading a property of a group that is stored in a class would otherwise copy the
/// whole group.
public struct RaftGroup: ~Copyable, Sendable {
    public let id: ReplicaID
    let settings: RaftSettings
    let fault: PlantedFault?
    var random: SeededRandom

    // Persistent state (Raft paper, figure 2).
    public internal(set) var term: UInt64
    var vote: ReplicaID?
    var log: RaftLog
    @usableFromInline var configurations: ConfigurationHistory

    // Volatile state.
    public internal(set) var role = RaftRole.follower
    public internal(set) var leader: ReplicaID?
    public internal(set) var commit: UInt64
    public internal(set) var condition: ReplicaCondition
    /// See ``Restored/witness``.
    let witness: ReplicaID?
    /// Whether this replica may become leader. A node whose clock is off sets it to false. It does not affect voting.
    public var mayCampaign = true
    /// The last term that can have had entries that the damage destroyed. It is the term at the restart or, for a
    /// replica that has lost its term, that of the learner that restores the entries.
    var restoredTerm: UInt64
    /// Set while this replica's term before the restart may have been later than its current one.
    var lostTerm: LostTerm?

    // Elections.
    var electionElapsed = 0
    var electionTimeout = 0
    /// The responses to the campaign. Only looked up, never iterated, so hash order has no effect.
    var votes: [ReplicaID: Bool] = [:]

    // Leaders.
    var progress: [Progress] = []
    /// The ticks since this replica became leader.
    var ticks = 0
    var heartbeatElapsed = 0
    var termStart: UInt64 = 0
    var uncommittedBytes = 0
    var transfer: Transfer?
    var reads = ReadQueue()
    var mayHaveAppends = false
    /// The uncommitted entries whose commit must be announced to the followers at once, in ascending order.
    var awaited: ArraySlice<UInt64> = []
    /// The last such entry that has been committed.
    var awaitedCommit: UInt64 = 0

    // The application.
    var handedOut: UInt64
    public internal(set) var applied: UInt64

    // Storage and output.
    var storage: WriteTracker
    /// The promises made since the last write was issued. They wait for the next write.
    var promises: [Promise] = []
    var gated: [GatedPromise] = []
    var pending = Pending()
    var reported: SoftState

    struct Transfer: Sendable {
        let target: ReplicaID
        var elapsed = 0
    }

    /// The outputs collected for the next ``Ready``. Its other fields are computed when it is taken.
    struct Pending: Sendable {
        var messages: [RaftMessage] = []
        var readIndexes: [ReadIndex] = []
        var failedReads: [UInt64] = []
        var snapshotsToSend: [SnapshotOrder] = []
        var violations: [InvariantViolation] = []

        var isEmpty: Bool {
            messages.isEmpty && readIndexes.isEmpty && failedReads.isEmpty && snapshotsToSend.isEmpty
                && violations.isEmpty
        }
    }

    /// An action that must wait until the state behind it is durable.
    enum Promise: Sendable {
        case send(RaftMessage)
        case countOwnVote(term: UInt64)
    }

    struct GatedPromise: Sendable {
        let write: UInt64
        let promise: Promise
    }

    /// Starts a replica, either new or after a restart.
    ///
    /// - Parameter seed: seeds the election jitter. It must differ for each replica.
    /// - Throws: ``RestoreError`` if `restored` or `settings` is invalid.
    public init(
        id: ReplicaID, settings: RaftSettings = RaftSettings(), restored: Restored, seed: UInt64,
        planting fault: PlantedFault? = nil
    ) throws(RestoreError) {
        try settings.validate()
        try restored.validate()
        configurations = try ConfigurationHistory(restored)
        self.id = id
        self.settings = settings
        self.fault = fault
        random = SeededRandom(seed: seed)
        term = restored.effectiveHardState.term
        restoredTerm = term
        if restored.isTermLost { lostTerm = LostTerm() }
        vote = restored.effectiveHardState.vote
        log = RaftLog(snapshot: restored.snapshot, entries: restored.entries)
        applied = max(restored.applied, restored.snapshot.index)
        handedOut = applied
        commit = max(min(restored.hardState.commit, log.lastIndex), applied)
        condition = restored.condition
        witness = restored.witness
        storage = WriteTracker(lastIndex: log.lastIndex, hardState: restored.hardState)
        reported = SoftState(role: .follower, term: term, leader: nil)
        if condition == .intact, restored.hardState.commit > log.lastIndex {
            // The log once held a committed entry that is not there any more.
            condition = .tailUncertain(lost: nil)
        }
        reviewCondition()
        resetElectionTimer()
    }

    // MARK: Inputs

    /// Advances time.
    ///
    /// After a pause, a driver passes all missed ticks in one call. A leader then checks when it last had contact with
    /// a quorum, and steps down before it serves anything. A follower counts at most one heartbeat interval, because
    /// the heartbeats that it missed may be waiting in its inbox.
    public mutating func tick(_ count: Int = 1) {
        precondition(count >= 1, "time passes forwards, got \(count) ticks")
        if role == .leader {
            tickLeader(count)
        } else {
            let before = electionElapsed
            electionElapsed += min(count, settings.heartbeatTicks)
            if electionElapsed >= electionTimeout {
                electionElapsed = electionTimeout
                // A replica that may not campaign still knows that the leader is gone.
                if !mayCampaign { leader = nil }
                campaign()
            } else if role == .preCandidate {
                repeatPreVote(since: before)
            }
        }
    }

    /// Handles a message from another replica. Invalid messages are dropped.
    public mutating func receive(_ message: RaftMessage) {
        guard message.to == id, message.from != id, message.isPlausible else { return }
        lostTerm?.record(message.from, in: message.term)
        guard admits(message) else { return }
        switch message.body {
        case .preVote(let last): answerPreVote(message, last)
        case .preVoteAnswer(let campaign, let granted):
            takePreVoteAnswer(from: message.from, campaign: campaign, granted: granted)
        case .requestVote(let last, _):
            if isWitness(message.from) {
                takeVoteRequest(witness: message.from, last)
            } else {
                answerVote(message.from, last)
            }
        case .voteAnswer(let granted): takeVoteAnswer(from: message.from, granted: granted)
        case .append(let previous, let entries, let commit):
            takeAppend(from: message.from, previous: previous, entries: entries, commit: commit)
        case .appendAccepted(let match): takeAccepted(from: message.from, match: match)
        case .appendRejected(let previous, let hint, let lostEntries):
            takeRejected(from: message.from, previous: previous, hint: hint, lostEntries: lostEntries)
        case .heartbeat(let commit, let round): takeHeartbeat(from: message.from, commit: commit, round: round)
        case .heartbeatAnswer(let commit, let round):
            takeHeartbeatAnswer(from: message.from, commit: commit, round: round)
        case .timeoutNow: takeTimeoutNow(from: message.from)
        case .committed(let index): takeCommitted(index, from: message.from)
        }
    }

    /// Applies the term rules for all messages (Raft paper, 5.1): a later term makes this replica a follower, and an
    /// earlier one is refused. Returns false if the message needs no further handling.
    private mutating func admits(_ message: RaftMessage) -> Bool {
        if message.term > term { return admitsLater(message) }
        if message.term == term { return true }
        switch message.body {
        case .preVoteAnswer(let campaign, let granted): return granted && campaign == term + 1
        case .preVote:
            send(to: message.from, .preVoteAnswer(campaign: message.term + 1, granted: false))
            peerFound(message.from)
        case .requestVote:
            send(to: message.from, .voteAnswer(granted: false))
        case .append, .heartbeat:
            // Send the current term to a stale leader, or the group would wait for this replica for ever.
            if term >= 1 { send(to: message.from, .heartbeatAnswer(commit: 0, round: 0)) }
        case .timeoutNow:
            // A voter that has lost its log may have lost its term with it.
            if mayStandIn(for: message.from) { send(to: message.from, .voteAnswer(granted: false)) }
        case .voteAnswer, .appendAccepted, .appendRejected, .heartbeatAnswer, .committed: break
        }
        return false
    }

    private mutating func admitsLater(_ message: RaftMessage) -> Bool {
        switch message.body {
        case .preVote: return true
        case .requestVote(_, let isForced):
            // A replica in contact with a leader does not help to depose it (thesis, 4.2.3), unless that leader
            // requested the election.
            if hasLeaderContact && !isForced { return false }
            becomeFollower(in: message.term, of: nil)
        case .append, .heartbeat, .committed:
            mayHaveKnown(message.term, ledBy: message.from)
            becomeFollower(in: message.term, of: message.from)
        case .preVoteAnswer, .voteAnswer, .appendAccepted, .appendRejected, .heartbeatAnswer, .timeoutNow:
            mayHaveKnown(message.term, ledBy: nil)
            becomeFollower(in: message.term, of: nil)
        }
        return true
    }

    /// Records that a write, and all earlier ones, are on stable storage.
    public mutating func persisted(_ token: WriteToken) {
        guard storage.complete(token) else { return }
        var released = 0
        while released < gated.count, gated[released].write <= token.number {
            keep(gated[released].promise)
            released += 1
        }
        gated.removeSubrange(..<released)
        countOwnLog()
    }

    /// Records that the application has applied the entries from ``Ready/committed`` up to an index.
    public mutating func applied(upTo index: UInt64) {
        precondition(index <= handedOut, "entry \(index) cannot be applied, only \(handedOut) were handed out")
        applied = max(applied, index)
    }
}
