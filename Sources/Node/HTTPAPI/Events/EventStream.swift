import Cluster
import HummingbirdCore
internal import JSONDocuments
import NIOCore
import Primitives
import Routing

/// One open stream of events, from the hub to the reader's connection.
struct EventStream: Sendable {
    /// For ``EventHub/stopReading(_:)``.
    let reader: UInt64
    private let filter: EventFilter
    private let start: EventPosition
    /// The feed heads of the shards for which the hub has no position.
    private let heads: EventPosition
    /// Whether the hub no longer has the events after ``start``.
    private let startsWithGap: Bool
    /// Whether the client sent a position that cannot be read.
    private let startsWithReset: Bool
    private let feed: EventFeed
    private let services: APIServices
    let session: AgentSession?

    /// Subscribes, and starts collecting events in `feed`.
    init(
        filter: EventFilter, after: EventPosition?, startsWithReset: Bool, feed: EventFeed, services: APIServices
    ) async {
        self.filter = filter
        self.startsWithReset = startsWithReset
        self.feed = feed
        self.services = services
        session = AgentSession(filter, services)
        let entities = filter.entities
        let shards: Set<ShardID>? = if let entities { await services.node.locate(entities) } else { nil }
        let hub = services.node.events
        var start = after ?? hub.position(of: shards)
        heads = await Self.missingHeads(of: shards, services)
        // With a position in every shard, the feed can resume from any id of this stream.
        if after == nil { start.advance(to: heads) }
        self.start = start
        reader = hub.read(shards, about: entities, after: start) { feed.take($0) }
        startsWithGap = feed.begin(at: hub.position(of: shards))
        if entities != nil { feed.trackProgress { [reader] in hub.progress(of: reader) } }
    }

    /// Writes until the reader leaves, is cut off, its token expires or the node stops.
    func write(to writer: inout any ResponseBodyWriter, reading request: RequestBody) async throws {
        var out = writer
        try await request.consumeWithInboundCloseHandler { _ in
            try await run(&out)
        } onInboundClosed: { [feed, session] in
            session?.close()
            feed.finish()
        }
        try await out.finish(nil)
    }

    private func run(_ out: inout any ResponseBodyWriter) async throws {
        var events = EventWriter(
            cluster: services.node.settings.cluster, filter: filter, format: services.node.format, position: start)
        session?.renew()
        // Before the opening, whose id would let a client resume without having seen the reset.
        if startsWithReset { try await out.write(events.reset(to: start, at: services.now)) }
        try await out.write(events.opening)
        for (work, offer) in try await openOffers() {
            try await out.write(events.ringing(work, offer, at: services.now))
        }
        let replay = EventReplay(services: services, feed: feed)
        try await replayToHeads(replay, &events, &out)
        // A later gap may hide offers, which the feed does not store, so an agent's session gets a reset for it.
        var mayReplay = session == nil || startsWithGap
        let live = filter.countedQueues.isEmpty ? nil : LiveStatistics(filter, feed, services)
        let following = live.map { live in Task { await live.follow() } }
        defer { following?.cancel() }
        for await item in feed.items {
            switch item {
            case .batch(let batch, let passed):
                events.pass(passed)
                await live?.take(batch)
                let contexts = await session?.contexts(of: batch) ?? [:]
                if let buffer = events.events(of: batch, at: services.realNow, contexts: contexts) {
                    try await out.write(buffer)
                }
                // This runs on an event loop, so yield between batches while catching up.
                if filter.isForOneAgent { await Task.yield() }
            case .reset(let position):
                await live?.touchAll()
                defer { mayReplay = session == nil }
                if mayReplay, try await replay.write(upTo: position, &events, to: &out) { continue }
                try await out.write(events.reset(to: position, at: services.now))
            case .look:
                for (queue, figures) in await live?.takeUpdates() ?? [] {
                    try await out.write(events.figures(figures, of: queue, at: services.now))
                }
            case .heartbeat(let passed):
                events.pass(passed)
                await live?.touchAll()
                session?.renew()
                try await out.write(events.heartbeat)
                feed.tookHeartbeat()
                if services.now >= filter.principal.expires {
                    return try await out.write(events.expired(at: services.now))
                }
            }
        }
    }

    /// Replays the gaps that the hub cannot report, because it has received nothing from their shards since this node
    /// started.
    private func replayToHeads(
        _ replay: EventReplay, _ events: inout EventWriter, _ out: inout any ResponseBodyWriter
    ) async throws {
        var end = heads
        end.places = heads.places.filter { start.places[$0.key] != nil }
        guard !end.places.isEmpty, try await !replay.write(upTo: end, &events, to: &out) else { return }
        events.pass(end)
        try await out.write(events.reset(to: events.position, at: services.now))
    }

    private static func missingHeads(of shards: Set<ShardID>?, _ services: APIServices) async -> EventPosition {
        let node = services.node
        let known = node.events.position(of: shards)
        let missing = (shards ?? Set(node.settings.map.groups)).filter { known.places[$0] == nil }
        guard node.format >= .v24, !missing.isEmpty else { return EventPosition() }
        var heads = await node.feedHeads()
        heads.places = heads.places.filter { missing.contains($0.key) }
        return heads
    }

    /// Alerts are not stored, so a session that starts or reconnects gets the offers that ring now.
    private func openOffers() async throws -> [(work: OfferedWork, body: JSONValue)] {
        guard let view = try await session?.openOffers() else { return [] }
        return await AgentBody.offers(view, for: filter.principal, services)
    }
}
