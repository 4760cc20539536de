internal import Primitives

/// The logged message streams of one shard: an outbox for each target, a mark (the last message received) for each
/// source, and the epochs of both ends.
///
/// All of it derives from the shard's records, except how far each stream has been sent and acknowledged.
struct ShardStreams {
    /// The undelivered messages to one shard, oldest first.
    struct Outbox {
        var messages: ArraySlice<StreamMessage> = []
        /// The sequence number of the first retained message, from 1.
        var first: UInt64 = 1
        /// Soft state: the last sequence numbers sent and acknowledged.
        var sent: UInt64 = 0
        var acknowledged: UInt64 = 0
        var lastProgress = Instant.zero

        var last: UInt64 { first + UInt64(messages.count) - 1 }

        mutating func drop(upTo: UInt64) {
            guard upTo >= first else { return }
            let count = min(Int(upTo - first + 1), messages.count)
            // An empty slice would retain the dropped messages.
            if count == messages.count { messages = [] } else { messages.removeFirst(count) }
            first += UInt64(count)
        }

        mutating func rewind(forgetting: Bool) {
            if forgetting { acknowledged = first - 1 }
            sent = max(acknowledged, first - 1)
        }

        mutating func acknowledge(upTo mark: UInt64, at now: Instant) -> Bool {
            guard mark > acknowledged, mark <= last else { return false }
            acknowledged = mark
            sent = max(sent, mark)
            lastProgress = now
            return true
        }

        /// The messages of the next frame, which count as sent from now on.
        mutating func send(at now: Instant) -> (first: UInt64, messages: [StreamMessage])? {
            let from = max(sent + 1, first)
            let window = max(acknowledged, first - 1) + UInt64(ShardStreams.windowLimit)
            let until = min(last, window, from + UInt64(ShardStreams.frameLimit) - 1)
            guard from <= until else { return nil }
            let start = messages.startIndex + Int(from - first)
            if sent == acknowledged { lastProgress = now }
            var bytes = 0
            let frame = messages[start...(start + Int(until - from))].prefix { message in
                let isFirst = bytes == 0
                bytes += message.payload.count + 64
                return isFirst || bytes <= ShardStreams.frameBytes
            }
            sent = from + UInt64(frame.count) - 1
            return (from, Array(frame))
        }
    }

    /// The maximum number of messages in one frame, and in flight without acknowledgement.
    static let frameLimit = 256
    static let windowLimit = 4_096
    /// The maximum size of a frame with several messages.
    static let frameBytes = 1 << 20
    /// The delay after which unacknowledged messages are retransmitted even if no link was lost.
    static let resendAfter = TimeSpan.seconds(2)
    /// The number of marks that can trigger a retransmission after each change of the target's leader.
    static let doubtLimit = 3
    /// How many times a shard is asked whether it has a new log. It does not respond if it has none.
    static let disputeLimit = 30

    private(set) var outboxes: [ShardID: Outbox] = [:]
    /// Soft state: how many more marks from each target trigger a retransmission. See ``doubt(_:)``.
    private var doubts: [ShardID: Int] = [:]
    /// The recovery epoch of each other shard, if it is known.
    private(set) var epochs: [ShardID: UInt64] = [:]
    /// The last message from each source that is part of the committed state.
    private(set) var marks: [ShardID: UInt64] = [:]

    /// Applies a committed record to the streams.
    mutating func apply(_ record: ShardRecord, map: ShardMap, planted: PlantedBug?) {
        switch record.cause {
        case .peer(let shard, let epoch):
            if epochs[shard] != nil {
                outboxes[shard] = nil
                marks[shard] = nil
            }
            epochs[shard] = epoch
            // The target refused the frames that were sent without this epoch.
            rewind(shard)
        case .peers(let first):
            epochs = first.merging(epochs) { $1 }
            for shard in targets(among: first) { rewind(shard) }
        case .genesis, .work, .format, .feedExpiry, .archive: break
        }
        if planted != .markNotInEntry { for mark in record.marks { marks[mark.shard] = mark.sequence } }
        for trim in record.trims { outboxes[trim.shard]?.drop(upTo: trim.sequence) }
        for message in record.outgoing {
            outboxes[message.shard(in: map), default: Outbox()].messages.append(message.withoutRoute)
        }
    }

    /// Treats the unacknowledged messages as lost, so that they are retransmitted.
    /// - Parameter forgetting: true for a new leader, which knows only the acknowledgements in the log.
    mutating func rewind(_ target: ShardID, forgetting: Bool = false) {
        outboxes[target]?.rewind(forgetting: forgetting)
    }

    /// Notes that messages may now reach a node that is about to lead the target, and drops them until it does. Once it
    /// leads, it sends its mark unprompted. The messages after that mark are then retransmitted at once, not two
    /// seconds later. Marks from the previous leader may arrive first, so several marks count.
    mutating func doubt(_ target: ShardID) { doubts[target] = Self.doubtLimit }

    /// Whether the mark that was just processed leaves messages that may have been dropped.
    mutating func confirmsDoubt(_ target: ShardID) -> Bool {
        guard let left = doubts[target] else { return false }
        doubts[target] = left > 1 ? left - 1 : nil
        return outboxes[target].map { $0.sent > $0.acknowledged } ?? false
    }

    /// Processes a cumulative acknowledgement.
    /// - Returns: whether it is new. If so, the next record drops the acknowledged messages.
    mutating func acknowledge(_ target: ShardID, upTo mark: UInt64, at now: Instant) -> Bool {
        outboxes[target]?.acknowledge(upTo: mark, at: now) ?? false
    }

    /// The next frame for a target, or nil when everything is sent or the window is full.
    mutating func nextFrame(
        to target: ShardID, from source: ShardID, epoch: UInt64, at now: Instant
    ) -> StreamPayload? {
        guard let (from, messages) = outboxes[target]?.send(at: now) else { return nil }
        let targetEpoch = target == source ? epoch : epochs[target] ?? 0
        return StreamPayload(
            source: source, sourceEpoch: epoch, targetEpoch: targetEpoch, first: from, messages: messages)
    }

    /// Targets whose sent messages were not acknowledged in time.
    func stalled(at now: Instant) -> [ShardID] {
        var targets: [ShardID] = []
        for (target, box) in outboxes where !box.messages.isEmpty && box.last > box.acknowledged {
            if now - box.lastProgress > Self.resendAfter { targets.append(target) }
        }
        return targets.count > 1 ? targets.sorted() : targets
    }

    /// Returns the messages that this shard has sent to itself and not received yet.
    func unreceived(within shard: ShardID) -> ArraySlice<StreamMessage> {
        guard let box = outboxes[shard] else { return [] }
        return box.messages.suffix(Int(box.last - min(box.last, marks[shard] ?? 0)))
    }

    /// The sequence number of the last message to each shard.
    var ends: [ShardID: UInt64] { outboxes.mapValues(\.last) }

    /// Whether the messages up to these numbers have been delivered and dropped from the state.
    func hasForgotten(_ ends: [ShardID: UInt64]) -> Bool {
        // If a stream's end has moved back, the stream has restarted after a recovery of its target.
        ends.allSatisfy { target, last in outboxes[target].map { $0.first > last || $0.last < last } ?? true }
    }

    /// Whether a shard can have a stream to or from this one.
    func knows(_ shard: ShardID) -> Bool { epochs[shard] != nil || outboxes[shard] != nil }

    /// Returns those of the shards that have an outbox, in order.
    func targets(among epochs: [ShardID: UInt64]) -> [ShardID] { outboxes.keys.filter { epochs[$0] != nil }.sorted() }

    /// Planted bug `forgetOutbox`: what a restart would lose if outgoing messages were not part of the log.
    mutating func forgetOutboxes() {
        for target in outboxes.keys {
            let dropped = outboxes[target]?.messages.count ?? 0
            outboxes[target]?.messages = []
            outboxes[target]?.first += UInt64(dropped)
        }
    }
}

/// How far messages have been sent and acknowledged is soft state, and is not encoded.
extension ShardStreams: WireValue {
    func encode(into writer: inout ByteWriter) {
        let boxes = outboxes.filter { $0.value.first > 1 || !$0.value.messages.isEmpty }.sorted { $0.key < $1.key }
        writer.writeCount(boxes.count)
        for (target, box) in boxes {
            writer.write(target.number)
            writer.writeVariable(box.first)
            writer.write(Array(box.messages))
        }
        Self.write(epochs, into: &writer)
        Self.write(marks, into: &writer)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        for _ in 0..<(try reader.readCount(each: 6, limit: ShardMap.groupLimit)) {
            let target = ShardID(try reader.read(UInt32.self))
            var box = Outbox()
            box.first = try reader.readVariable()
            guard box.first > 0 else { throw .unknownTag("first message of an outbox", 0) }
            box.messages = ArraySlice(try reader.readList(StreamMessage.self))
            outboxes[target] = box
        }
        epochs = try Self.readTable(from: &reader)
        marks = try Self.readTable(from: &reader)
    }

    static func write(_ table: [ShardID: UInt64], into writer: inout ByteWriter) {
        writer.writeCount(table.count)
        for (shard, number) in table.sorted(by: { $0.key < $1.key }) {
            writer.write(shard.number)
            writer.writeVariable(number)
        }
    }

    static func readTable(from reader: inout ByteReader) throws(WireError) -> [ShardID: UInt64] {
        var table: [ShardID: UInt64] = [:]
        for _ in 0..<(try reader.readCount(each: 5, limit: ShardMap.groupLimit)) {
            table[ShardID(try reader.read(UInt32.self))] = try reader.readVariable()
        }
        return table
    }
}
