public import Primitives

/// How a queue orders its waiting list (routing-semantics 1).
public enum Ordering: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    /// By a combination of the wait and the priority.
    case priorityAndAge  // wire: tag=0
    /// By priority, then by the longest wait. Waiting never outweighs priority.
    case priority  // wire: tag=1
}

/// How a queue ranks its waiting interactions (routing-semantics 1).
// api: shared
public struct RankRules: Sendable, Equatable, WireValue {  // wire: since=23 validated
    public var ordering = Ordering.priorityAndAge  // api: .choice
    /// The seconds of waiting that one priority point is worth, from 0 to 86,400.
    public var secondsPerPriorityPoint: Int64 = 60  // api: .integer(0...86_400) undescribed
    /// Added to the priority of each interaction.
    public var basePriority: [MediaType: Int32] = [:]  // api: .perMedia("BasePriorities", .priority)

    public init() {}

    public init(secondsPerPriorityPoint: Int64) { self.secondsPerPriorityPoint = secondsPerPriorityPoint }

    mutating func validateDecoded() throws(WireError) {
        secondsPerPriorityPoint = min(max(0, secondsPerPriorityPoint), 86_400)
    }
}

/// An agent's membership of one queue (routing-semantics 1 and 4).
public struct Membership: Sendable, Hashable, WireValue {  // wire: since=23
    public var agent: AgentID
    /// From 1: the agent is a candidate once this ring is open.
    public var ring = 1  // wire: as=varint
    /// The queue's precedence among the agent's queues. Lower is served first.
    public var queueOrder = 0  // wire: as=signed
    /// The agent is a candidate only for interactions that have waited this long.
    public var delay = TimeSpan.zero

    public init(_ agent: AgentID) { self.agent = agent }
}

/// A named set of agents that a rule can add to an interaction's candidates.
public struct AgentGroup: Sendable, Equatable, WireValue {  // wire: since=23
    public var name: String
    public var agents: [AgentID]  // wire: limit=QueueSettings.memberLimit

    public init(_ name: String, _ agents: [AgentID]) {
        self.name = name
        self.agents = agents
    }
}
