import TandemSDK

/// The agents at one moment, counted once for all viewers.
package struct AgentReading: Sendable {
    /// Numbers of agents.
    package struct Staffing: Equatable, Sendable {
        package var onQueue = 0
        package var byStatus: [String: Int] = [:]

        package var total: Int { byStatus.values.reduce(0, +) }
    }

    package private(set) var agents: [String: AgentActivity] = [:]
    /// Whether `inHand` and `freeFor` are current too. They can change without an event.
    package private(set) var hasCurrentWork = true
    /// The agents that a node of an earlier release left out.
    package let missing: Int
    /// By queue, or nil for all agents, then by the agents' division.
    private var counts: [String?: [String?: Staffing]] = [:]

    package init(_ agents: [AgentActivity], missing: Int = 0) {
        self.missing = missing
        for agent in agents { insert(agent) }
    }

    package init(_ list: ActivityList<AgentActivity>) { self.init(list.items, missing: list.total - list.items.count) }

    /// Whether any viewer's part can be selected from this reading. Nodes of an earlier release name no divisions.
    package var servesAllViewers: Bool { missing == 0 && counts[nil]?[nil] == nil }

    /// Takes a new reading of some agents. Those of `ids` that it lacks were deleted.
    package mutating func replace(_ ids: [String], with current: [AgentActivity]) {
        hasCurrentWork = false
        for id in ids {
            if let old = agents.removeValue(forKey: id) { count(old, -1) }
        }
        for agent in current { insert(agent) }
    }

    /// Counts those of a queue's members, or of all agents, whom the viewer may see. The missing are not among them.
    package func staffing(of queue: String?, for viewer: Principal) -> Staffing {
        var sum = Staffing()
        for (division, part) in counts[queue] ?? [:] where viewer.seesInCluster(division) {
            sum.onQueue += part.onQueue
            sum.byStatus.merge(part.byStatus.filter { $0.value > 0 }, uniquingKeysWith: +)
        }
        return sum
    }

    private mutating func insert(_ agent: AgentActivity) {
        agents[agent.id] = agent
        count(agent, 1)
    }

    private mutating func count(_ agent: AgentActivity, _ step: Int) {
        let status = agent.status
        let onQueue = agent.takesOffers ? step : 0
        func add(to staffing: inout Staffing) {
            staffing.byStatus[status, default: 0] += step
            staffing.onQueue += onQueue
        }
        for queue: String? in [nil] + agent.queues {
            add(to: &counts[queue, default: [:]][agent.division, default: Staffing()])
        }
    }
}

extension AgentActivity {
    package var takesOffers: Bool { routingStatus != .offQueue && routingStatus != .notResponding }

    package var status: String { Self.status(presence: presence.rawValue, routingStatus: routingStatus.rawValue) }

    /// Returns the routing status of an agent on queue, and the presence of any other.
    package static func status(presence: String, routingStatus: String) -> String {
        routingStatus == "offQueue" ? presence : routingStatus
    }
}

extension Principal {
    /// The cluster's activity has an empty division for what is shared by all.
    package func seesInCluster(_ division: String?) -> Bool { division == "" || sees(division) }
}
