import AppCore
import Foundation
import TandemSDK

/// The queues' figures and the agents for the wallboard and the alerts. Callers must apply a viewer's rights.
struct CentreActivity: Sendable {
    private struct Scope: Hashable {
        var divisions = ["*"]
        var queue: String?

        var reader: Principal {
            Principal(
                id: "apps:\(Supervision.name)", name: Supervision.name, clusterRoles: [.reporting],
                divisions: divisions, permissions: [])
        }
    }

    /// The combinations of media type and period whose figures are retained.
    private static let readingLimit = 64
    private static let halfHour: TimeInterval = 1_800

    private let services: Services
    private let queueReads: BatchedReads<QueueReading.Figures, [LiveQueue]>
    private let agentReads: BatchedReads<Scope, AgentReading>

    init(_ services: Services) {
        self.services = services
        let readings = ExpiringCache<QueueReading.Figures, QueueReading>(
            lifetime: QueueReading.lifetime, capacity: Self.readingLimit)
        queueReads = BatchedReads { figures in
            let index = try await services.activity.index()
            var reading = readings.value(for: figures, now: services.now) ?? QueueReading()
            try await reading.update(to: index, figures, from: services.activity.cluster)
            readings.set(reading, for: figures, now: services.now)
            return reading.queues(at: index?.asOf ?? .distantPast)
        }
        agentReads = BatchedReads { scope in
            AgentReading(try await services.cluster.client(for: scope.reader).agentActivity(queue: scope.queue))
        }
    }

    /// Returns all queues that take the media type, without staffing.
    func queues(mediaType: String?, from: String? = nil) async throws -> [LiveQueue] {
        // The default is written as the web app writes it, so that both share a read.
        let previous = ((services.now.timeIntervalSince1970 / Self.halfHour).rounded(.down) - 1) * Self.halfHour
        let from = from ?? TandemJSON.text(of: Date(timeIntervalSince1970: previous))
        return try await queueReads.value(for: QueueReading.Figures(mediaType: mediaType, from: from))
    }

    /// Returns a reading that includes the agents whom the viewer may see, or those among the members of a queue.
    /// - Parameter whole: a reading of the whole centre, if the caller has one.
    func agents(
        for viewer: Principal, queue: String? = nil, from whole: AgentReading? = nil
    ) async throws -> AgentReading {
        let all = if let whole { whole } else { try await services.activity.agents() }
        let scope = Scope(divisions: viewer.seesAllDivisions ? ["*"] : viewer.divisions, queue: queue)
        // During an upgrade, the nodes must make the selection.
        return scope == Scope() || all.servesAllViewers ? all : try await agentReads.value(for: scope)
    }

    /// Reads agents again for their work, and keeps their order.
    func withCurrentWork(_ agents: [AgentActivity]) async throws -> [AgentActivity] {
        let current =
            agents.count > SharedActivity.namedAgentLimit
            ? try await agentReads.value(for: Scope())
            : AgentReading(try await services.activity.cluster.agentActivity(ids: agents.map(\.id)))
        return agents.compactMap { current.agents[$0.id] }
    }
}
