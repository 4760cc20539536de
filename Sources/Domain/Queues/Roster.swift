internal import Primitives

/// Who belongs to a queue, ready to be looked up.
struct Roster: Sendable, Equatable {
    private(set) var members: [AgentID: Membership] = [:]
    private var groups: [String: Set<AgentID>] = [:]
    /// Members, and whoever belongs to a group that a rule may open.
    private(set) var agents: Set<AgentID> = []
    /// The distinct delays of members, ascending; none that is zero.
    private(set) var delays: [TimeSpan] = []
    /// How many members each ring has.
    private var ringSizes: [Int: Int] = [:]

    init() {}

    init(_ settings: QueueSettings) {
        members = Dictionary(settings.members.map { ($0.agent, $0) }) { first, _ in first }
        groups = Dictionary(settings.groups.map { ($0.name, Set($0.agents)) }) { first, _ in first }
        agents = groups.values.reduce(into: Set(members.keys)) { $0.formUnion($1) }
        delays = Set(members.values.map(\.delay).filter { $0 > .zero }).sorted()
        for member in members.values { ringSizes[member.ring, default: 0] += 1 }
    }

    /// How many members belong to rings that are not open yet.
    func members(beyond openings: Openings) -> Int {
        openings.openRing.map { open in ringSizes.reduce(0) { $1.key > open ? $0 + $1.value : $0 } } ?? 0
    }

    /// Whether the queue's own stage is open to this agent for an interaction that has waited so long.
    func admits(_ agent: AgentID, to openings: Openings, waited: TimeSpan) -> Bool {
        // What has just come has waited no time, not even none.
        if let member = members[agent], member.ring <= openings.ring, member.delay <= max(waited, .zero) { return true }
        return openings.groups.contains { groups[$0]?.contains(agent) ?? false }
    }

    /// The same, as if it had waited for ever.
    func mayAdmit(_ agent: AgentID, to openings: Openings) -> Bool {
        admits(agent, to: openings, waited: TimeSpan(microseconds: .max))
    }
}

/// How far the rings and groups of a queue are open to an interaction in the queue's own stage.
struct Openings: Sendable, Hashable, Comparable {
    /// Members of this ring and of lower ones.
    var ring = Int.max
    /// By name, each once.
    var groups: [String] = []

    /// nil where the queue has no rings.
    var openRing: Int? { ring == .max ? nil : ring }

    static func < (left: Openings, right: Openings) -> Bool {
        if left.ring != right.ring { return left.ring < right.ring }
        return left.groups.lexicographicallyPrecedes(right.groups)
    }
}
