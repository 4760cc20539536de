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
    private let sight: EventSight
    private let start: EventPosition
    private let feed: EventFeed
    private let services: APIServices
    private let session: AgentSession?

    /// Begins to collect in `feed` what happens.
    init(sight: EventSight, after: EventPosition?, feed: EventFeed, services: APIServices) {
        self.sight = sight
        self.feed = feed
        self.services = services
        session = AgentSession(sight, services)
        let shards = Self.shards(of: sight.topics, services)
        let hub = services.node.events
        start = after ?? hub.position(of: shards)
        reader = hub.read(shards, after: start) { feed.take($0) }
        feed.begin(at: hub.position(of: shards))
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
        var events = EventWriter(cluster: services.node.settings.cluster, sight: sight, position: start)
        session?.say()
        try await out.write(events.opening)
        for (work, offer) in try await openOffers() {
            try await out.write(events.ringing(work, offer, at: services.now))
        }
        let live = sight.countedQueues.isEmpty ? nil : LiveFigures(sight, feed, services)
        let following = live.map { live in Task { await live.follow() } }
        defer { following?.cancel() }
        for await item in feed.items {
            switch item {
            case .batch(let batch, let passed):
                events.pass(passed)
                await live?.take(batch)
                let contexts = await session?.contexts(of: batch) ?? [:]
                if let buffer = events.events(of: batch, contexts: contexts) { try await out.write(buffer) }
                // It runs on a loop: what it has missed goes in portions.
                if sight.isOfOneAgent { await Task.yield() }
            case .reset(let position):
                await live?.touchAll()
                try await out.write(events.reset(to: position))
            case .look:
                for (queue, figures) in await live?.takeNews() ?? [] {
                    try await out.write(events.figures(figures, of: queue, at: services.now))
                }
            case .heartbeat(let passed):
                events.pass(passed)
                await live?.touchAll()
                session?.say()
                try await out.write(events.heartbeat)
                feed.tookHeartbeat()
                if services.now >= sight.principal.expires { return }
            }
        }
    }

    /// Nil: all of them.
    private static func shards(of topics: [EventTopic], _ services: APIServices) -> Set<ShardID>? {
        guard !topics.contains(where: { $0.key == nil }) else { return nil }
        let map = services.node.settings.map
        return Set(topics.compactMap { topic in topic.key.map { map.shard(of: EntityID(topic.kind, $0)) } })
    }

    /// Rings are not kept: a session that begins, or comes back, gets those that ring now.
    private func openOffers() async throws -> [(work: OfferedWork, body: JSONValue)] {
        guard let view = try await session?.openOffers() else { return [] }
        return await AgentBody.offers(view, services)
    }
}
