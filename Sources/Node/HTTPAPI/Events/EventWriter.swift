import Cluster
internal import JSONDocuments
import NIOCore
import Primitives
import Routing

/// Writes the events that a reader may see, as server-sent events with CloudEvents 1.0 data.
struct EventWriter {
    /// An id that covers more shards is long, and goes with at most one event a second.
    private static let manyShards = 100

    let cluster: String
    let filter: EventFilter
    let format: FormatVersion
    /// Every event up to this position has been written, or was not for this reader.
    private(set) var position: EventPosition
    private var nextID = Instant.zero

    init(cluster: String, filter: EventFilter, format: FormatVersion, position: EventPosition) {
        self.cluster = cluster
        self.filter = filter
        self.format = format
        self.position = position
    }

    /// The position as an event id that every node of the cluster can parse.
    private var id: String { format >= .v24 ? position.shortText : position.text }

    /// The start of a stream: the reconnection delay and the initial position.
    var opening: ByteBuffer { ByteBuffer(string: "retry: 1000\nid: \(id)\n: open\n\n") }

    var heartbeat: ByteBuffer { ByteBuffer(string: ": heartbeat\nid: \(id)\n\n") }

    /// Advances the position over events that were not for this reader.
    mutating func pass(_ passed: EventPosition) { position.advance(to: passed) }

    /// - Returns: nil when nothing of the batch is for this reader, or it was written before.
    mutating func events(of batch: EventBatch, at now: Instant, contexts: [String: JSONValue] = [:]) -> ByteBuffer? {
        if position.covers(batch.shard, epoch: batch.epoch, index: batch.index) { return nil }
        position.advance(to: batch)
        let offsets = filter.visibleOffsets(in: batch.notices)
        guard let last = offsets.last else { return nil }
        var buffer = ByteBuffer()
        var (retained, counted) = (0, 0)
        for offset in offsets {
            let notice = batch.notices[offset]
            retained += (counted..<offset).count { batch.notices[$0].audience == .topic }
            counted = offset
            // Retained events are numbered among themselves, so their ids are the same in a replay and in the feed.
            let number = notice.audience == .topic ? retained : batch.notices.count + offset
            // Only the batch's last event moves the reader's position: a resume repeats rather than loses.
            if offset == last, now >= nextID {
                buffer.writeString("id: \(id)\n")
                if position.places.count > Self.manyShards { nextID = now + .seconds(1) }
            }
            let offer = notice.audience != .topic && notice.name == "offer.alerting" ? notice.text("offerId") : nil
            let name =
                offer.map(Self.alertID)
                ?? CloudEvent.id(shard: batch.shard, epoch: batch.epoch, index: batch.index, number: number)
            let context = offer.flatMap { contexts[$0] }
            write(notice.name, CloudEvent.body(notice, id: name, cluster: cluster, context: context), into: &buffer)
        }
        return buffer
    }

    /// Notifies the reader that events are missing. It must read the current state and continue from this position.
    mutating func reset(to position: EventPosition, at now: Instant) -> ByteBuffer {
        self.position = position
        let body = String(decoding: streamEvent("stream.reset", at: now).encoded, as: UTF8.self)
        return ByteBuffer(string: "id: \(id)\nevent: reset\ndata: \(body)\n\n")
    }

    /// The last event of a stream whose token has expired.
    func expired(at now: Instant) -> ByteBuffer {
        var buffer = ByteBuffer()
        write("stream.expired", streamEvent("stream.expired", at: now), into: &buffer)
        return buffer
    }

    private func streamEvent(_ name: String, at now: Instant) -> JSONValue {
        CloudEvent.envelope(
            id: "stream-\(UInt64.random(in: .min ... .max))", cluster: cluster, name: name,
            subject: EntityID(.cluster, cluster), time: now, data: [:])
    }

    /// The id of `offer.alerting`, which is the same live and in a stream that opens later.
    private static func alertID(of offer: String) -> String { "open-\(offer)" }

    /// An offer that rings already when its agent's session begins.
    func ringing(_ work: OfferedWork, _ offer: JSONValue, at now: Instant) -> ByteBuffer {
        var buffer = ByteBuffer()
        let subject = EntityID(.agent, filter.principal.subject)
        let body = CloudEvent.envelope(
            id: Self.alertID(of: work.offer.text), cluster: cluster, name: "offer.alerting", subject: subject,
            time: now,
            data: offer)
        write("offer.alerting", body, into: &buffer)
        return buffer
    }

    /// Writes a queue's current statistics. The event has no position to resume from.
    func figures(_ figures: JSONValue, of queue: QueueID, at now: Instant) -> ByteBuffer {
        var buffer = ByteBuffer()
        let body = CloudEvent.envelope(
            id: "figures-\(queue.key)-\(now.microseconds)", cluster: cluster, name: "queue.figures",
            subject: queue.entity, time: now, data: figures)
        write("queue.figures", body, into: &buffer)
        return buffer
    }

    private func write(_ name: String, _ body: JSONValue, into buffer: inout ByteBuffer) {
        buffer.writeString("event: \(CloudEvent.type(name))\ndata: ")
        buffer.writeBytes(body.encoded)
        buffer.writeString("\n\n")
    }
}
