extension RaftGroup {
    /// Whether ``takeReady()`` would return any output.
    ///
    /// The getter changes nothing. It is `mutating` because a nonmutating one would get a copy of a group that is
    /// stored in a class.
    public var hasReady: Bool {
        mutating get {
            !pending.isEmpty || !promises.isEmpty || commit > handedOut || !isReported
                || (role == .leader && (mayHaveAppends || (reads.hasFresh && hasCommittedInTerm)))
                || storage.isDue(term: term, vote: vote, lastIndex: log.lastIndex)
        }
    }

    /// Takes all pending output.
    public mutating func takeReady() -> Ready {
        if role == .leader {
            beginReadRound()
            if mayHaveAppends { sendAppends() }
        }
        let write = storage.next(log: log, hardState: HardState(term: term, vote: vote, commit: commit))
        gatePromises()
        let committed = log.entries(from: handedOut + 1, through: commit, bytes: settings.readyBytes)
        handedOut += UInt64(committed.count)
        let changed = isReported ? nil : softState
        reported = softState
        return Ready(exchange(&pending, with: Pending()), write: write, committed: committed, softState: changed)
    }

    @inline(__always) private var isReported: Bool {
        term == reported.term && leader == reported.leader && role == reported.role
    }

    var softState: SoftState { SoftState(role: role, term: term, leader: leader) }

    mutating func send(to replica: ReplicaID, _ body: RaftMessage.Body) {
        pending.messages.append(RaftMessage(from: id, to: replica, term: term, body: body))
    }

    /// Sends a message once everything that the replica now has in memory is durable.
    mutating func promise(to replica: ReplicaID, _ body: RaftMessage.Body) {
        promises.append(.send(RaftMessage(from: id, to: replica, term: term, body: body)))
    }

    /// Makes the new promises wait for the latest write. If that write is already durable, they are fulfilled at once.
    private mutating func gatePromises() {
        guard !promises.isEmpty else { return }
        let made = promises
        promises.removeAll(keepingCapacity: true)
        let isDurable = storage.persistedNumber == storage.lastNumber || fault == .acknowledgeBeforeDurable
        for promise in made {
            if isDurable {
                keep(promise)
            } else {
                gated.append(GatedPromise(write: storage.lastNumber, promise: promise))
            }
        }
    }

    mutating func keep(_ promise: Promise) {
        switch promise {
        case .send(let message): pending.messages.append(message)
        case .countOwnVote(let voted):
            if role == .candidate, voted == term { takeVoteAnswer(from: id, granted: true) }
        }
    }
}
