import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// An agent's open stream of its own events: as long as it is open, the agent is there.
struct AgentSession: Sendable {
    private let agent: AgentID
    private let principal: Principal
    private let number: UInt64
    private let services: APIServices

    /// Nil where the reader is no agent that follows itself.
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

    /// Said when it opens and with each heartbeat: what is lost of it, the next one says again.
    func renew() {
        Task { try? await register() }
    }

    /// Returns when the leader of the agent's shard knows this session.
    func register() async throws {
        _ = try await services.system.agent(agent).renewSession(number)
    }

    /// The desktop has closed it. A node that stops closes streams too, but its desktops go on at another one.
    func close() {
        guard !services.feeds.isStopped else { return }
        Task { try? await services.system.agent(agent).closeSession(number) }
    }

    /// Who the customers are whose offers ring with this batch.
    func contexts(of batch: EventBatch) async -> [String: JSONValue] {
        await OfferContext(for: principal, services).read(batch, for: agent.entity)
    }

    /// The offers that ring now: rings are not kept, and whoever comes back has missed some.
    func openOffers() async throws -> AgentView? { try await services.live(agent) }
}
