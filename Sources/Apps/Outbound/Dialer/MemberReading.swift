import AppCore
import TandemSDK

/// A queue's members, retained from round to round so that a large queue is not read whole each time.
///
/// Statuses are always current. Work and free capacity can change without an event.
struct MemberReading {
    /// Reading up to this many members costs less than asking what has changed.
    private static let smallQueue = 100
    private static let lifetime = Duration.seconds(10)

    let queue: String
    /// Whether all who count as free were read since the last ``update(including:_:)`` began.
    private(set) var isConfirmed = false
    private var agents: [String: AgentActivity] = [:]
    private var revision = 0
    private var expiry = ContinuousClock.now

    init(of queue: String) { self.queue = queue }

    var members: [AgentActivity] { Array(agents.values) }

    /// Reads those whose status or memberships have changed, and those of `watched` who are members.
    mutating func update(including watched: [String], _ calls: CampaignCalls) async throws {
        // The index needs every shard, and the members only their own.
        let index = agents.count > Self.smallQueue ? try? await calls.services.activity.index() : nil
        if let index, expiry > .now, let changed = index.agents(changedAfter: revision) {
            let current = index.members(of: queue)
            try await read(Set(changed + watched).filter { agents[$0] != nil || current.contains($0) }, calls)
            isConfirmed = false
        } else {
            let all = try await calls.cluster.agentActivity(queue: queue).items
            agents = Dictionary(all.map { ($0.id, $0) }) { first, _ in first }
            expiry = .now + Self.lifetime
            isConfirmed = true
        }
        revision = index?.revision ?? 0
    }

    /// Reads those who are free, or who can become free without a new status.
    mutating func confirm(_ calls: CampaignCalls) async throws {
        let candidates = agents.values.filter { agent in
            let hasOnlyOneCall = agent.inHand.count == 1 && agent.inHand[0].mediaType == MediaType.voice.rawValue
            let endsWithEvent = agent.routingStatus == .interacting && hasOnlyOneCall && !agent.freeFor.contains(.voice)
            return agent.takesOffers && !endsWithEvent
        }
        try await read(Set(candidates.map(\.id)), calls)
        isConfirmed = true
    }

    private mutating func read(_ ids: Set<String>, _ calls: CampaignCalls) async throws {
        let found = try await calls.cluster.agentActivity(ids: ids.sorted())
        for id in ids { agents[id] = nil }
        for agent in found where agent.queues.contains(queue) { agents[agent.id] = agent }
    }
}
