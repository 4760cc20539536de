import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// An agent's stream of its own events. The agent counts as connected while the stream is open.
struct AgentSession: Sendable {
    private let agent: AgentID
    private let principal: Principal
    private let number: UInt64
    private let services: APIServices

    /// Returns nil unless the reader is an agent that subscribes to its own topic.
    init?(_ filter: EventFilter, _ services: APIServices) {
        guard let agent = filter.principal.agent, filter.topics.contains(EventTopic(kind: .agent, key: agent.key))
        else {
            return nil
        }
        self.agent = agent
        principal = filter.principal
        self.services = services
        number = .random(in: .min..<AgentCommand.allSessions)
    }

    /// Renews the session when the stream opens and at each heartbeat, so the next heartbeat makes up for a lost
    /// renewal.
    func renew() {
        Task { try? await register() }
    }

    /// Returns when the leader of the agent's shard knows this session.
    func register() async throws {
        _ = try await services.system.agent(agent).renewSession(number)
    }

    /// Ends the session because the desktop has closed the stream. Does nothing if the node is stopping, since its
    /// desktops reconnect to another node.
    func close() {
        guard !services.feeds.isStopped else { return }
        Task { try? await services.system.agent(agent).closeSession(number) }
    }

    /// Returns the customer context of each offer that starts ringing in this batch.
    func contexts(of batch: EventBatch) async -> [String: JSONValue] {
        await OfferContext(for: principal, services).read(batch, for: agent.entity)
    }

    /// Returns the offers that ring now. Alerts are not stored, so a client that reconnects may have missed some.
    func openOffers() async throws -> AgentView? { try await services.live(agent) }
}
