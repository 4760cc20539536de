internal import Consensus
internal import NodeLog
internal import Primitives

/// The groups' output: their messages are batched into frames for each node, and their writes into submissions for the
/// disk.
extension RaftDriver {
    func post(_ message: RaftMessage, of shard: ShardID) {
        guard let place = map.position(of: message.to) else { return }
        while outbox.count <= place { outbox.append([]) }
        outbox[place].append(RaftPayload.Item(shard: shard, message: message))
    }

    func sendOutbox() {
        for place in outbox.indices where !outbox[place].isEmpty {
            sendInFrames(outbox[place], to: map.members[place].node)
            outbox[place].removeAll(keepingCapacity: true)
        }
    }

    private func sendInFrames(_ items: [RaftPayload.Item], to peer: NodeID) {
        var first = 0
        var bytes = 0
        for last in items.indices {
            bytes += items[last].size
            guard bytes >= Self.frameBytes || last == items.count - 1 else { continue }
            var payload = ByteWriter(reserving: bytes)
            // A slice of everything becomes an array without a copy.
            RaftPayload(Array(items[first...last])).encode(into: &payload)
            _ = send(Frame(.raft, payload: payload.take()), peer)
            first = last + 1
            bytes = 0
        }
    }

    /// Adds an item that no write token waits for, after the group's writes in flight.
    func add(_ item: LogItem) {
        if writesInFlight[Int(item.group)] == 0 { promises.add(item) } else { writes.add(item) }
    }

    func add(_ write: StorageWrite, of group: ReplicaGroup) {
        let place = Int(group.shard.number)
        if write.entries.isEmpty, writesInFlight[place] == 0 {
            promises.add(write, of: group.shard, group.raft.id)
        } else {
            writesInFlight[place] += 1
            writes.add(write, of: group.shard, group.raft.id)
            // Bound the size of a submission.
            if writes.bytes > settings.submissionBytes { collect() }
        }
    }

    /// Closes the open submissions and queues them for the writer.
    private func collect() {
        if !promises.isEmpty { close(&promises, needsSpace: false) }
        if !writes.isEmpty { close(&writes, needsSpace: true) }
    }

    private func close(_ collected: inout LogSubmission, needsSpace: Bool) {
        submitted += 1
        collected.number = submitted
        collected.needsSpace = needsSpace
        unwritten.append(exchange(&collected, with: LogSubmission()))
    }

    /// Passes queued submissions to the writer, as long as it accepts them.
    func submit() {
        collect()
        while !unwritten.isEmpty, let place = unwritten.firstIndex(where: { !$0.needsSpace || mayTakeSpace }) {
            let next = unwritten[place]
            let enqueue = enqueue
            let isTaken = writer.write(next.items, round: next.needsSpace ? writeRound : nil) { outcome in
                switch outcome {
                case .durable: enqueue(.durable(next))
                case .refused: enqueue(.refused(next))
                case .failed(let error): enqueue(.failed(error))
                }
            }
            guard isTaken else { return }
            if next.needsSpace { spaceWritesInFlight += 1 }
            unwritten.remove(at: place)
        }
    }

    private var mayTakeSpace: Bool { !isRefused && (!mustProbe || spaceWritesInFlight == 0) }

    func durable(_ submission: LogSubmission) {
        if submission.needsSpace {
            spaceWritesInFlight -= 1
            mustProbe = false
            fullSince = nil
        }
        for (shard, replica, token) in submission.tokens {
            let place = Int(shard.number)
            if submission.needsSpace, writesInFlight[place] > 0 { writesInFlight[place] -= 1 }
            // The token of a deleted replica must not count for its successor.
            touch(shard) { if $0.raft.id == replica { $0.raft.persisted(token) } }
        }
    }

    /// Handles a write refused for lack of space. It returns to its position in the queue, and is retried at the next
    /// tick.
    func refused(_ submission: LogSubmission) {
        guard submission.needsSpace else {
            // The reserved space is used up. A node that cannot store its votes must not vote.
            stop()
            return settings.die(.noSpaceForVotes)
        }
        if !isRefused { writeRound += 1 }
        isRefused = true
        mustProbe = true
        fullSince = fullSince ?? ticks
        refusedAt = ticks
        spaceWritesInFlight -= 1
        let place = unwritten.firstIndex { $0.number > submission.number } ?? unwritten.endIndex
        unwritten.insert(submission, at: place)
    }
}

/// The items that go to the writer in one call.
struct LogSubmission: Sendable {
    var number: UInt64 = 0
    private(set) var items: [LogItem] = []
    /// The size of all items.
    private(set) var bytes = 0
    var tokens: [(ShardID, ReplicaID, WriteToken)] = []
    var needsSpace = false

    var isEmpty: Bool { items.isEmpty && tokens.isEmpty }

    mutating func add(_ item: LogItem) {
        // Entries usually come with their hard state.
        if items.isEmpty { items.reserveCapacity(2) }
        bytes += item.bytes
        items.append(item)
    }

    mutating func add(_ write: StorageWrite, of shard: ShardID, _ replica: ReplicaID) {
        let group = shard.number
        tokens.append((shard, replica, write.token))
        if let mark = write.snapshot { add(.snapshot(group: group, StoredMark(index: mark.index, term: mark.term))) }
        if let from = write.truncateFrom { add(.truncate(group: group, from: from)) }
        if !write.entries.isEmpty {
            let entries = write.entries.map { entry in
                StoredEntry(index: entry.index, term: entry.term, kind: entry.kind.rawValue, payload: entry.payload)
            }
            add(.entries(group: group, entries))
        }
        if let state = write.hardState {
            add(
                .hardState(group: group, StoredHardState(term: state.term, vote: state.vote?.raw, commit: state.commit))
            )
        }
    }
}
