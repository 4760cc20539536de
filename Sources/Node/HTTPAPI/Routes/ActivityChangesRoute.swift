import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing
import Synchronization

/// `GET /activity/changes`: the queues and agents that have changed since the caller's last request.
///
/// The position is a version of the configuration and a position in the feed, so any node can continue from it.
enum ActivityChangesRoute {
    /// The latest versions of the configuration that this node has returned.
    ///
    /// A node's copy skips overwritten versions. If it never had the caller's version, it may not know an agent who
    /// was in a group at that version.
    final class ReturnedVersions: Sendable {
        private let versions = Mutex(BoundedCache<UInt64, Void>(capacity: 1_000))

        func insert(_ version: UInt64) { versions.withLock { $0.set((), for: version) } }

        func contains(_ version: UInt64) -> Bool { versions.withLock { $0[version] != nil } }
    }

    private struct Changes {
        /// The version of the configuration that the caller knows, or nil if the caller must start again.
        var version: UInt64?
        var entities: Set<EntityID> = []
        var next: FeedPosition
    }

    private static let pageSize = 2_000
    /// Beyond this many pages of the feed, reading everything again costs less.
    private static let pageLimit = 20

    static let route = Route(
        method: "GET", template: "\(Route.base)/activity/changes",
        summary: "List the queues and agents that have changed", roles: .everyReader,
        query: [
            .init(
                name: "after", schema: .text(1...FeedPosition.textLimit + 21, "^[A-Za-z0-9._-]+$"),
                note: "The previous response's next. Without a usable one, the response is a reset.")
        ],
        answers: [.init(status: 200, note: "The changes in the token's divisions.", schema: .activityChanges)],
        handler: read
    ).offLoop

    private static func read(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try services.require(.v25, for: "the changes of activity")
        // The feed comes first: a change during the other reads is then reported again.
        var changes = try await changes(after: request.query["after"] ?? "", services.node)
        let (centre, principal) = (try await services.centre(), request.principal)
        // A removal has no division, so a caller with only some divisions starts again after each new version.
        if let known = changes.version, known > centre.version || known < centre.version && principal.divisions != nil {
            changes.version = nil
        }
        func isVisible(_ agent: AgentID) -> Bool {
            principal.divisions == nil
                || centre.agents[agent].map { principal.sees(division: $0.document.division) } == true
        }
        var agents = Set(changes.entities.filter { $0.kind == .agent }.map { AgentID($0.key) })
        var removed: [JSONValue] = []
        let known = changes.version ?? centre.version
        var hasSharedSettings = false
        for change in centre.changes(after: known) {
            switch change.what {
            case .agent(let id, _): agents.insert(id)
            case .queue(let id, nil): removed.append(.text(id.key))
            case .group, .utilization: hasSharedSettings = true
            default: break
            }
        }
        if hasSharedSettings {
            agents.formUnion(centre.agents(touchedAfter: services.returnedVersions.contains(known) ? known : 0))
        }
        services.returnedVersions.insert(centre.version)
        var queues: [(QueueID, (settings: QueueSettings, members: [AgentID]?))] = []
        for (id, queue) in centre.queues where principal.sees(division: queue.document.division) {
            let members = centre.members[id]
            if max(queue.version, members?.version ?? 0) > changes.version ?? 0 {
                queues.append((id, (queue.document, (members?.document ?? []).map(\.agent).filter(isVisible))))
            } else if changes.entities.contains(id.entity) {
                queues.append((id, (queue.document, nil)))
            }
        }
        let items = try await DirectoryRoutes.read(queues.sorted { $0.0 < $1.0 }) { id, queue in
            try await DirectoryRoutes.summary(of: id, queue.settings, members: queue.members, services)
        }
        return APIAnswer(
            200,
            [
                "reset": .flag(changes.version == nil), "queues": .list(items), "removedQueues": .list(removed),
                "agents": .list(agents.filter(isVisible).sorted().map { .text($0.key) }),
                "configurationVersion": .integer(Int64(clamping: centre.version)),
                "next": .text("\(centre.version).\(changes.next.text)"), "asOf": .time(services.now),
            ])
    }

    private static func changes(after text: String, _ node: ClusterNode) async throws -> Changes {
        let heads = await node.feedHeads()
        try requireNone(unavailable: node.settings.map.groups.filter { heads.places[$0] == nil })
        var reset = Changes(next: node.feedStart)
        reset.next.read = heads
        let parts = text.split(separator: ".")
        guard parts.count == 2, let version = UInt64(parts[0]), let position = FeedPosition(text: String(parts[1]))
        else { return reset }
        var changes = Changes(version: version, next: position)
        for _ in 0..<pageLimit {
            let page = try? await node.readFeed(after: changes.next, heads: heads, limit: pageSize) {
                $0.entity.kind == .queue || $0.name == "agent.status"
            }
            guard let page else { return reset }
            try requireNone(unavailable: page.unavailable.sorted())
            for event in page.events { changes.entities.insert(event.notice.entity) }
            changes.next = page.next
            if !page.hasMore { return changes }
        }
        return reset
    }

    private static func requireNone(unavailable shards: [ShardID]) throws {
        guard let shard = shards.first else { return }
        throw Problem.notExecuted("The changes are unknown, because shard \(shard) is unavailable")
    }
}
