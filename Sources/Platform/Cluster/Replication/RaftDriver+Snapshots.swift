internal import Consensus
internal import NodeLog
internal import Primitives

/// Snapshots: taken from shards, stored next to the log, and sent to followers that lag too far.
extension RaftDriver {
    /// The maximum number of local snapshots in progress. Each holds a shard's state in memory.
    static let snapshotsAtOnce = 2
    /// A transfer without progress for this long is abandoned, and its group requests a new one.
    static let transferTimeout = TimeSpan.seconds(10)
    /// The interval between log compactions.
    static let compaction = TimeSpan.seconds(10)
    /// The minimum ticks between two rewrites of a suspect snapshot.
    static let doubtTicks: UInt64 = 1_200
    /// Full segments that may stay before groups are asked for snapshots to free them.
    static let segmentsKept = 4

    // MARK: Taking

    /// Queues a snapshot if the group has committed enough since the last one.
    func noteCommitted(_ group: ReplicaGroup) {
        guard snapshotStorage != nil, group.snapshots.isDue(every: settings.snapshotBytes, at: clock.now) else {
            return
        }
        queueSnapshot(group)
    }

    func queueSnapshot(_ group: ReplicaGroup) {
        guard group.snapshots.isIdle, group.deliveredIndex > group.snapshots.index || group.snapshots.isRenewed else {
            return
        }
        group.snapshots.phase = .queued
        snapshotQueue.append(group.shard)
        askForSnapshots()
    }

    private func askForSnapshots() {
        while snapshotsInProgress < Self.snapshotsAtOnce, let place = snapshotQueue.firstIndex(where: isStorable) {
            let shard = snapshotQueue.remove(at: place)
            guard let group = groups[Int(shard.number)], let onEvent = group.onEvent else { continue }
            snapshotsInProgress += 1
            group.snapshots.phase = .asked(group.deliveredIndex)
            group.snapshots.bytes = 0
            group.snapshots.pace.noteSnapshot(at: clock.now)
            onEvent(.snapshotWanted(through: group.deliveredIndex))
        }
    }

    /// Whether a group's log is durable up to its applied state. On a full disk it may not be, and a snapshot that
    /// waits for it must not block other groups from freeing space.
    private func isStorable(_ shard: ShardID) -> Bool {
        guard let group = groups[Int(shard.number)] else { return false }
        return group.raft.mark(at: group.deliveredIndex) != nil
    }

    /// Receives the state that was requested from a shard as of an index.
    func take(_ state: CommittedState, of shard: ShardID, through index: UInt64) {
        guard let group = groups[Int(shard.number)], case .asked(index) = group.snapshots.phase else { return }
        group.snapshots.phase = .held(index, state)
        store(group)
    }

    /// Stores a held state once the log is durable up to its index.
    private func store(_ group: ReplicaGroup) {
        guard let snapshotStorage, case .held(let index, let state) = group.snapshots.phase else { return }
        // A peer's snapshot may have been installed meanwhile.
        guard index > group.snapshots.index || (index == group.snapshots.index && group.snapshots.isRenewed) else {
            return endSnapshot(of: group)
        }
        guard let mark = group.raft.mark(at: index) else { return }
        group.snapshots.phase = .saving
        group.snapshots.isRenewed = false
        let snapshot = GroupSnapshot(
            group: group.shard.number, mark: mark, state: state.bytes, parts: state.parts,
            laterSeries: state.laterSeries)
        let enqueue = enqueue
        snapshotStorage.run { files in
            let isStored: Bool
            do {
                try files.save(snapshot)
                isStored = true
            } catch {
                // It is retried after another interval's worth of records. The log retains everything meanwhile.
                isStored = false
            }
            enqueue(.stored(ShardID(snapshot.group), mark, size: snapshot.state.count, isStored))
        }
    }

    func stored(_ shard: ShardID, _ mark: SnapshotMark, size: Int, _ isStored: Bool) {
        guard let group = groups[Int(shard.number)] else { return }
        endSnapshot(of: group)
        if isStored { snapshotCounters.stored += 1 } else { snapshotCounters.failed += 1 }
        guard isStored, mark.index > group.snapshots.index else { return }
        // The previous snapshot and the entries after it are retained, in case the new file is damaged.
        let older = group.snapshots.index
        group.snapshots.index = mark.index
        group.snapshots.size = size
        group.raft.compact(upTo: mark)
        add(.snapshot(group: shard.number, StoredMark(index: mark.index, term: mark.term)))
        if older > 0 { add(.floor(group: shard.number, index: older)) }
    }

    /// Returns a peer's replica in a group that this node hosts.
    private func name(of peer: NodeID, in shard: ShardID) -> ReplicaID? {
        shard.number < groups.count ? groups[Int(shard.number)]?.replica(on: peer) : nil
    }

    func endSnapshot(of group: ReplicaGroup) {
        group.snapshots.phase = .idle
        snapshotsInProgress -= 1
        askForSnapshots()
    }

    // MARK: Compaction

    func tickSnapshots(_ now: Instant) {
        guard snapshotStorage != nil else { return }
        for case .some(let group) in groups { store(group) }
        askForSnapshots()
        for (receiver, transfer) in transfers where now - transfer.movedAt > Self.transferTimeout {
            end(receiver, succeeded: false)
        }
        tickPurge()
        guard now - compactedAt > Self.compaction else { return }
        compactedAt = now
        for case .some(let group) in groups {
            if group.snapshots.isDueWhileQuiet(every: settings.snapshotBytes) { queueSnapshot(group) }
            if group.snapshots.quiet.isQuiet { group.raft.dropTrailingEntries() }
        }
        let enqueue = enqueue
        writer.compact(keeping: Self.segmentsKept) { enqueue(.pinning($0)) }
    }

    /// Frees log space for groups whose entries prevent segments from being reused.
    func makeRoom(_ pinning: [UInt32]) {
        for number in pinning where number < groups.count {
            guard let group = groups[Int(number)] else { continue }
            if group.deliveredIndex > group.snapshots.index {
                queueSnapshot(group)
            } else if group.snapshots.index > 0 {
                // The newest snapshot covers the whole state, so the entries before it are not needed.
                add(.floor(group: number, index: group.snapshots.index))
            }
        }
    }

    // MARK: Sending

    /// Starts to send the newest snapshot to a follower of a group that this node leads.
    func send(_ order: SnapshotOrder, of shard: ShardID) {
        let receiver = SnapshotTransfer.Receiver(shard: shard, replica: order.to)
        guard snapshotStorage != nil, let node = map.node(of: order.to) else { return end(receiver, succeeded: false) }
        let mark = StoredMark(index: order.mark.index, term: order.mark.term)
        transfers[receiver] = SnapshotTransfer(mark: mark, node: node, movedAt: clock.now)
        readPiece(receiver, mark, at: SnapshotPlace())
    }

    private func readPiece(_ receiver: SnapshotTransfer.Receiver, _ mark: StoredMark, at place: SnapshotPlace) {
        let enqueue = enqueue
        snapshotStorage?.run { files in
            var piece: SnapshotPiece?
            // Newer snapshots have replaced it, or the disk has failed. The group then requests another transfer.
            do { piece = try files.piece(of: receiver.shard.number, mark: mark, at: place) } catch {}
            enqueue(.read(receiver, mark, piece))
        }
    }

    func read(_ piece: SnapshotPiece?, for receiver: SnapshotTransfer.Receiver, _ mark: StoredMark) {
        guard let transfer = transfers[receiver], transfer.mark == mark else { return }
        let isLeading = groups[Int(receiver.shard.number)]?.raft.role == .leader
        if piece == nil { doubt(mark.index, of: receiver.shard) }
        guard isLeading, let piece, send(Frame(.snapshot, payload: piece.encoded), transfer.node) else {
            return end(receiver, succeeded: false)
        }
    }

    func receive(_ answer: SnapshotAnswer, from peer: NodeID) {
        guard let name = name(of: peer, in: answer.shard) else { return }
        let receiver = SnapshotTransfer.Receiver(shard: answer.shard, replica: name)
        guard let transfer = transfers[receiver], transfer.mark == answer.mark else { return }
        transfers[receiver]?.movedAt = clock.now
        switch answer.outcome {
        case .next(let place): readPiece(receiver, transfer.mark, at: place)
        case .installed: end(receiver, succeeded: true)
        case .failed:
            doubt(transfer.mark.index, of: answer.shard)
            end(receiver, succeeded: false)
        }
    }

    /// Rewrites the newest snapshot because it could not be read, or a peer found it damaged. Otherwise it would be
    /// sent in vain for ever. At most once a minute, because the fault may be in the peer's disk.
    func doubt(_ index: UInt64, of shard: ShardID) {
        guard let group = groups[Int(shard.number)], index == group.snapshots.index,
            group.snapshots.doubtedAt.map({ ticks - $0 > Self.doubtTicks }) ?? true
        else { return }
        group.snapshots.doubtedAt = ticks
        group.snapshots.isRenewed = true
        queueSnapshot(group)
    }

    private func end(_ receiver: SnapshotTransfer.Receiver, succeeded: Bool) {
        transfers[receiver] = nil
        if succeeded { snapshotCounters.sent += 1 } else { snapshotCounters.unsent += 1 }
        touch(receiver.shard) { $0.raft.snapshotSent(to: receiver.replica, succeeded: succeeded) }
    }

    // MARK: Receiving

    func receive(_ piece: SnapshotPiece, from peer: NodeID) {
        guard let snapshotStorage, isOpen(piece.shard), let group = groups[Int(piece.shard.number)],
            let name = name(of: peer, in: group), group.raft.leader.map({ $0 == name }) ?? true
        else { return }
        guard piece.mark.index > group.raft.commit else { return answer(piece, .installed, to: peer) }
        let enqueue = enqueue
        let replica = group.raft.id
        snapshotStorage.run { files in
            var taken: SnapshotFiles.Taken?
            // The response reports the failure.
            do { taken = try files.take(piece) } catch {}
            enqueue(.received(piece.shard, replica, piece.mark, taken, from: peer))
        }
    }

    func received(
        _ shard: ShardID, _ replica: ReplicaID, _ mark: StoredMark, _ taken: SnapshotFiles.Taken?, from peer: NodeID
    ) {
        // Ignore a piece for a replica that has since been deleted.
        guard isOpen(shard), groups[Int(shard.number)]?.raft.id == replica, !retiring.contains(shard) else { return }
        let outcome: SnapshotAnswer.Outcome
        switch taken {
        case nil: outcome = .failed
        case .next(let place): outcome = .next(place)
        case .complete(let snapshot):
            touch(shard) { group in
                guard group.install(snapshot) else { return }
                snapshotCounters.installed += 1
                // The shard has discarded the local snapshot that was requested from it.
                switch group.snapshots.phase {
                case .asked, .held: endSnapshot(of: group)
                case .idle, .queued, .saving: break
                }
            }
            outcome = .installed
        }
        let answer = SnapshotAnswer(shard: shard, mark: mark, outcome: outcome)
        _ = send(Frame(.snapshotAnswer, payload: answer.encoded), peer)
    }

    private func answer(_ piece: SnapshotPiece, _ outcome: SnapshotAnswer.Outcome, to peer: NodeID) {
        let answer = SnapshotAnswer(shard: piece.shard, mark: piece.mark, outcome: outcome)
        _ = send(Frame(.snapshotAnswer, payload: answer.encoded), peer)
    }
}
