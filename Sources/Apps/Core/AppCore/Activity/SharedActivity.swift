import Synchronization
import TandemSDK

/// An instance's one view of all queues and agents. It covers every division, so callers must apply a viewer's rights.
///
/// It reads only on demand, and only what has changed. A result includes every change from before the call.
package final class SharedActivity: Sendable {
    /// A viewer of all divisions.
    package static let reader = Principal(
        id: "apps:activity", name: "activity", clusterRoles: [.reporting], divisions: ["*"], permissions: [])
    /// More agents than this are read from the list of all, not by id.
    package static let namedAgentLimit = 1_000

    package let cluster: TandemClient
    private let indexReads: BatchedReads<Bool, ActivityIndex?>
    private let agentReads: BatchedReads<Bool, AgentReading>
    private let watchers: QueueWatchers
    private let copy: Copy

    init(_ gateway: ClusterGateway, scheduler: Scheduler) {
        let cluster = gateway.client(for: Self.reader)
        let copy = Copy(cluster)
        let indexReads = BatchedReads<Bool, ActivityIndex?> { _ in try await copy.updateIndex() }
        self.cluster = cluster
        self.copy = copy
        self.indexReads = indexReads
        agentReads = BatchedReads { _ in try await copy.updateAgents(to: indexReads.value(for: true)) }
        watchers = QueueWatchers(cluster, scheduler: scheduler) { try await indexReads.value(for: true) }
    }

    /// Returns nil until the cluster's upgrade to this release is finished.
    package func index() async throws -> ActivityIndex? { try await indexReads.value(for: true) }

    /// The configuration's version at the last read, or nil before the first. Any watch of queues keeps it current.
    package var lastConfigurationVersion: Int? { copy.configurationVersion }

    package func agents() async throws -> AgentReading { try await agentReads.value(for: true) }

    /// Delivers an agent's queues soon, and again when they change, for as long as the result is retained.
    /// Neither function may block.
    /// - Parameter onSettings: called when the agent's document, memberships or utilization may have changed.
    package func watchQueues(
        of agent: String, onSettings: @escaping @Sendable () -> Void,
        _ receive: @escaping @Sendable ([QueueCount]) -> Void
    ) -> QueueWatchers.Watch {
        watchers.add(agent, onSettings, receive)
    }

    /// The results of the last reads. ``BatchedReads`` runs each method for one caller at a time.
    private final class Copy: Sendable {
        private let cluster: TandemClient
        private let index = Mutex(ActivityIndex())
        private let agents = Mutex((revision: 0, reading: AgentReading([])))

        init(_ cluster: TandemClient) { self.cluster = cluster }

        var configurationVersion: Int? { index.withLock { $0.revision > 0 ? $0.configurationVersion : nil } }

        func updateIndex() async throws -> ActivityIndex? {
            guard let changes = try await cluster.activityChanges(after: index.withLock { $0.position }) else {
                return nil
            }
            return index.withLock { index in
                index.apply(changes)
                return index
            }
        }

        func updateAgents(to index: ActivityIndex?) async throws -> AgentReading {
            guard let index, let ids = index.agents(changedAfter: agents.withLock { $0.revision }),
                ids.count <= SharedActivity.namedAgentLimit
            else {
                let reading = AgentReading(try await cluster.agentActivity())
                agents.withLock { $0 = (index?.revision ?? 0, reading) }
                return reading
            }
            let changed = try await cluster.agentActivity(ids: ids)
            return agents.withLock { agents in
                agents.revision = index.revision
                agents.reading.replace(ids, with: changed)
                return agents.reading
            }
        }
    }
}
