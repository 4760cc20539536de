internal import Primitives

/// The recent batches of one shard, which an ``EventHub`` retains for readers that reconnect.
struct ShardEvents {
    /// A batch in the history. It has only the events for the topic's audience, encoded because that takes far less
    /// memory.
    struct RetainedBatch {
        let index: UInt64
        let notices: [UInt8]

        /// Returns the encoding of an ``EventBatch``, without decoding the events.
        func encoded(of shard: ShardID, _ epoch: UInt64) -> [UInt8] {
            var writer = ByteWriter(reserving: 32 + notices.count)
            EventBatch.writeHead(shard, epoch, index, into: &writer)
            if notices.isEmpty { writer.writeCount(0) } else { writer.write(raw: notices) }
            return writer.bytes
        }
    }

    var epoch: UInt64 = 0
    var last: UInt64 = 0
    /// The batches up to this index have been dropped.
    var dropped: UInt64 = 0
    private var history: ArraySlice<RetainedBatch> = []
    private var bytes = 0
    private var lastChecked: UInt64 = 0

    init(epoch: UInt64 = 0, last: UInt64 = 0, dropped: UInt64 = 0) {
        self.epoch = epoch
        self.last = last
        self.dropped = dropped
    }

    /// Returns the retained batches after an index, or the newest ones if it is nil, and the index up to which
    /// batches are omitted.
    func news(after index: UInt64?) -> (kept: ArraySlice<RetainedBatch>, dropped: UInt64) {
        guard let index else {
            let newest = history.suffix(EventHub.firstFeed)
            let left = newest.startIndex - history.startIndex
            return (newest, left > 0 ? history[newest.startIndex - 1].index : dropped)
        }
        return (history[(history.firstIndex { $0.index > index } ?? history.endIndex)...], dropped)
    }

    /// Appends a batch, or returns false if it is a duplicate. Mutates in place, to avoid copying the history.
    mutating func keep(_ batch: EncodedBatch, retained: [UInt8]) -> Bool {
        if epoch != batch.epoch { self = ShardEvents(epoch: batch.epoch) }
        guard batch.index > last else { return false }
        last = batch.index
        let kept = RetainedBatch(index: batch.index, notices: retained)
        history.append(kept)
        bytes += kept.notices.count
        trim(to: EventHub.historyLimit, bytes: EventHub.historyBytes)
        return true
    }

    /// Frees all but the newest batches if none was added since the last call.
    mutating func shrinkIfQuiet() {
        guard exchange(&lastChecked, with: last) == last else { return }
        trim(to: EventHub.quietHistory.batches, bytes: EventHub.quietHistory.bytes)
        if history.startIndex > 0 { history = Array(history)[...] }
    }

    private mutating func trim(to count: Int, bytes limit: Int) {
        while history.count > count || bytes > limit && history.count > 1 {
            // A slice retains the elements that it has removed.
            let oldest = exchange(&history[history.startIndex], with: RetainedBatch(index: 0, notices: []))
            history.removeFirst()
            dropped = oldest.index
            bytes -= oldest.notices.count
        }
    }
}

extension [ShardEvents.RetainedBatch] {
    /// Decodes the batches that have an event of these entities, or all for nil. Most batches of a placement group's
    /// shard concern other readers. The last batch is always returned, if only as an empty one, for its position.
    func decoded(of shard: ShardID, epoch: UInt64, about entities: Set<EntityID>?) throws(WireError) -> [EventBatch] {
        var batches: [EventBatch] = []
        for batch in self {
            let list = try batch.notices.isEmpty ? NoticeList() : NoticeList(decoding: batch.notices)
            let isWanted = entities?.isDisjoint(with: list.entities) != true
            guard isWanted || batch.index == last?.index else { continue }
            let notices = isWanted ? list.decoded() : []
            batches.append(EventBatch(shard: shard, epoch: epoch, index: batch.index, notices: notices))
        }
        return batches
    }
}
