internal import Cluster
package import Primitives
internal import Routing

/// Three nodes with agents who serve ten queues each and do nothing. It measures what they cost, and how soon a queue
/// learns of them after a single fault.
package struct IdleCentre {
    package enum Fault: CaseIterable, Sendable {
        case lostAnnouncements, crashOfAgentLeader, crashOfQueueLeader
    }

    /// The interval at which a node renews the session of an open event stream.
    private static let renewal = TimeSpan.seconds(15)

    private let world = SimulatedWorld(seed: 1)
    private let cluster: SimulatedCluster
    private let calls: ClientCalls
    private let agents: [AgentID]
    private let queues = (1...10).map { QueueID("support-queue-\($0)") }

    /// - Parameter isUpgraded: whether the cluster starts on the oldest release, and is upgraded with its agents on
    ///   queue.
    package init(agents count: Int, isUpgraded: Bool = false) {
        var settings = SimulatedCluster.Settings()
        settings.origin = isUpgraded ? .oldRelease : .newest
        cluster = SimulatedCluster(world: world, settings: settings)
        calls = ClientCalls(cluster: cluster)
        agents = (0..<count).map { AgentID("agent-\($0)") }
        cluster.watchOrder(following: [])
        for id in cluster.nodeIDs { cluster.start(id) }
        configure(agents.map { .agent($0, AgentSettings(name: $0.key)) })
        configure(queues.map { .queue($0, QueueSettings(name: $0.key)) })
        configure(queues.map { .members($0, agents.map { Membership($0) }) })
        renewSessions()
        setOnQueue(true)
        if isUpgraded { cluster.upgrade(within: .seconds(20)) }
        pass(.seconds(60))
    }

    /// Runs for a minute, and ends the cluster. Returns the bytes of all frames, and the number of each command.
    package func measureMinute() -> (bytes: Int, commands: [String: UInt64]) {
        defer { cluster.end() }
        var bytes = 0
        cluster.network.beforeDelivery = { frame, _ in bytes += Frame.headerSize + frame.payload.count }
        _ = Coverage.take()
        pass(.seconds(60))
        return (bytes, Coverage.take().counts)
    }

    /// Loses the announcements of an agent who goes on queue while a ticket waits, and ends the cluster.
    /// - Returns: the time from the end of the loss to the offer; nil if the loss did not delay the offer.
    package func timeToOffer(after fault: Fault) -> TimeSpan? {
        defer { cluster.end() }
        let leader = { (entity: EntityID) in cluster.alive.first?.leader(of: entity) }
        guard let agent = agents.first, let queue = queues.first(where: { leader($0.entity) != leader(agent.entity) })
        else { return nil }
        let isOffered = { cluster.inspect().contents.agents[agent]?.value.slots.isEmpty == false }
        setOnQueue(false)
        let work = NewConversation(queue: queue, media: .chat)
        calls.call(ConversationCommand.create(work), on: ConversationID("c1").entity, key: "c1") { _ in }
        cluster.network.delays.softLossPerThousand = 1_000
        setOnQueue(true)
        if isOffered() { return nil }
        if fault != .lostAnnouncements, let node = leader(fault == .crashOfAgentLeader ? agent.entity : queue.entity) {
            cluster.crash(node)
        }
        cluster.network.delays.softLossPerThousand = 0
        let start = world.now
        while !isOffered(), world.now - start < ProtocolTiming.sweep { pass(.milliseconds(100)) }
        return world.now - start
    }

    private func configure(_ changes: [CentreChange.What]) {
        for change in changes {
            calls.call(CentreCommand.put(change, expected: nil), on: CentreState.id, key: nil) { _ in }
        }
        pass(.seconds(5))
    }

    private func setOnQueue(_ onQueue: Bool) {
        sendToAgents(.setPresence(.available, onQueue: onQueue))
        pass(.seconds(5))
    }

    private func renewSessions() {
        sendToAgents(.here(session: 1))
        world.after(Self.renewal) { renewSessions() }
    }

    private func sendToAgents(_ command: AgentCommand) {
        for agent in agents { calls.call(command, on: agent.entity, key: nil) { _ in } }
    }

    private func pass(_ time: TimeSpan) { world.run(until: world.now + time) { false } }
}
