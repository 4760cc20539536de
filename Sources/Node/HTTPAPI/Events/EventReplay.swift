import Cluster
import HummingbirdCore
import NIOCore
import Primitives

/// Fills a gap in an event stream from the durable feed, as fast as the client reads.
struct EventReplay: Sendable {
    /// A stream that has missed an older event gets a reset instead.
    private static let window = TimeSpan.seconds(86_400)

    let services: APIServices
    let feed: EventFeed

    /// Writes the events between the stream's position and `end`.
    /// - Returns: false if the feed cannot supply all of them.
    func write(
        upTo end: EventPosition, _ events: inout EventWriter, to out: inout any ResponseBodyWriter
    ) async throws -> Bool {
        guard services.node.format >= .v24 else { return false }
        for (shard, last) in end.places.sorted(by: { $0.key < $1.key }) {
            while events.position.isBehind(end, in: shard) {
                guard let place = events.position.places[shard], place.epoch == last.epoch else { return false }
                let (entities, oldest) = (events.filter.entities, services.now + Self.window * -1)
                let batches = await services.feeds.replays.run {
                    await services.node.feedBatches(of: shard, after: place, about: entities, notBefore: oldest)
                }
                guard let batches else { return false }
                for batch in batches {
                    // Later batches arrive live, with the offers that the feed does not store.
                    let bounded =
                        batch.index <= last.index
                        ? batch : EventBatch(shard: shard, epoch: last.epoch, index: last.index, notices: [])
                    if let buffer = events.events(of: bounded, at: services.realNow) { try await out.write(buffer) }
                }
                // A long replay still sends heartbeats. Their ids save its progress.
                if feed.tookHeartbeat() { try await out.write(events.heartbeat) }
                if feed.isFinished || services.feeds.isStopped { throw CancellationError() }
            }
        }
        return true
    }
}
