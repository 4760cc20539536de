internal import Primitives

/// A request to one replica for consecutive records of a shard's feed.
struct FeedQuery: WireValue, Equatable {  // wire: since=24
    enum Start: WireValue, Equatable {  // wire: since=24
        case after(epoch: UInt64, index: UInt64)  // wire: tag=1
        /// The oldest record that was within the retention period at this time.
        case oldest(asOf: Instant)  // wire: tag=2
    }

    /// A reply ends with the record that reaches this size, so that it fits a frame.
    static let replyBytes = 256 << 10

    var shard: UInt32
    var start: Start
    /// The maximum number of records.
    var limit: UInt16

    /// Returns a reply with as many of the records as the limits allow.
    func reply(epoch: UInt64, _ records: some Sequence<FeedRecord>) -> FeedReply {
        var bytes = 0
        let taken: [FeedRecord] = records.prefix(Int(limit)).prefix { record in
            defer { bytes += record.notices.count }
            return bytes < Self.replyBytes
        }
        return taken.last.map { .records(epoch: epoch, records: taken, through: $0.index) } ?? .unavailable
    }
}

/// The reply to a ``FeedQuery``.
enum FeedReply: WireValue, Equatable {  // wire: since=24
    /// Every record from the start of the query up to the log index `through`.
    case records(epoch: UInt64, records: [FeedRecord], through: UInt64)  // wire: tag=1 records.limit=65535
    /// This replica cannot serve the query, but another one may.
    case unavailable  // wire: tag=2
    case expired  // wire: tag=3
    case otherEpoch  // wire: tag=4
}
