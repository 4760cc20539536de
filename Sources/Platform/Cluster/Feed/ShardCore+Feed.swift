internal import NodeLog
internal import Primitives

/// Writing, expiring and reading a shard's event feed.
extension ShardCore {
    enum FeedLookup {
        case reply(FeedReply)
        /// The records after `index` start in the file that has this part.
        case file(part: UInt64, epoch: UInt64, index: UInt64)
    }

    /// Events outlive the retention period by this much, so that a consumer that starts at the oldest one can read it.
    static let feedGrace = TimeSpan.seconds(3_600)
    /// The shortest time between two expiry records of a shard.
    private static let feedExpiryInterval = TimeSpan.seconds(600)
    /// Feed parts that may wait for the disk before requests that publish events are refused as overloaded.
    static let unwrittenFeedLimit = 64

    /// Passes the published events of a committed record to the feed and to the live streams, which share one encoding.
    func publish(_ notices: NoticeList, index: UInt64) {
        let retained = notices.retained()
        effects.append(.notices(index: index, notices, retained: retained))
        guard state.format >= .v24, !retained.isEmpty else { return }
        let record = FeedRecord(index: index, time: state.time, notices: retained)
        if let part = state.feed.append(record, partBytes: settings.feedPartBytes) { effects.append(.archive(part)) }
    }

    /// Logs the expiry of old events. Only the leader's setting counts, so replicas agree while the setting changes.
    func expireFeed(at clock: Instant) {
        guard isLeading, let oldest = state.feed.oldestTime else { return }
        let cutoff = clock + (settings.feedRetention + Self.feedGrace) * -1
        guard oldest + Self.feedExpiryInterval < cutoff else { return }
        for entry in pending { if case .feedExpiry = entry.record.cause { return } }
        append(ShardRecord(time: now(clock), cause: .feedExpiry(before: cutoff)), releases: [])
    }

    /// Logs the expiry of all events up to the end of a part that no replica has. Returns false if it logs nothing.
    func expireFeed(throughLost part: UInt64, at clock: Instant) -> Bool {
        guard isLeading, state.feed.parts.contains(part) else { return false }
        let end = state.feed.partEnds[Int(part - state.feed.parts.lowerBound)]
        let cutoff = Instant(microseconds: end.time.microseconds + 1)
        for entry in pending { if case .feedExpiry(let other) = entry.record.cause, other >= cutoff { return false } }
        append(ShardRecord(time: now(clock), cause: .feedExpiry(before: cutoff)), releases: [])
        effects.append(
            .dataLost(
                "no replica has a feed file of shard \(settings.id.number) whole, so its events up to log index "
                    + "\(end.index) expire now. Consumers that have not read them get 410"))
        return true
    }

    /// The end of this replica's feed, or nil while it has none.
    var feedHead: EventPosition.Place? {
        state.format >= .v24 ? EventPosition.Place(epoch: state.epoch, index: state.feed.head) : nil
    }

    /// Serves a query from memory, or names the part to read from disk.
    func lookUp(_ query: FeedQuery, at clock: Instant) -> FeedLookup {
        guard state.format >= .v24 else { return .reply(.unavailable) }
        let (feed, epoch) = (state.feed, state.epoch)
        let index: UInt64
        switch query.start {
        case .after(let expected, let after):
            guard expected == epoch else { return .reply(.otherEpoch) }
            guard after >= feed.expiredIndex else { return .reply(.expired) }
            index = after
        case .oldest(let asOf):
            // An expiry within the grace period drops only events that were too old at `asOf` already.
            guard min(feed.expiredAt, clock) <= asOf + Self.feedGrace else { return .reply(.expired) }
            index = feed.lastIndex(before: asOf + settings.feedRetention * -1)
        }
        guard index < feed.head else {
            return .reply(.records(epoch: epoch, records: [], through: max(index, state.index)))
        }
        guard let part = feed.part(after: index), settings.planted != .feedSkipsFiles else {
            return .reply(query.reply(epoch: epoch, feed.records[feed.records.firstPlace { $0.index > index }...]))
        }
        guard let entries = unwritten.first(where: { $0.number == part })?.entries else {
            return .file(part: part, epoch: epoch, index: index)
        }
        return .reply(query.reply(epoch: epoch, entries.drop { $0.place.number <= index }.lazy.map { FeedRecord($0) }))
    }
}
