internal import Primitives

/// A queue's members and groups, indexed for lookup.
struct Roster: Sendable, Equatable {
    private(set) var members: [AgentID: Membership] = [:]
    private var groups: [String: Set<AgentID>] = [:]
    /// The members, and the agents of every group that a rule may open.
    private(set) var agents: Set<AgentID> = []
    /// The members' distinct non-zero delays, in ascending order.
    private(set) var delays: [TimeSpan] = []
    /// The number of members in each ring.
    private var ringSizes: [Int: Int] = [:]

    init() {}

    init(_ settings: QueueSettings) {
        members = Dictionary(settings.members.map { ($0.agent, $0) }) { first, _ in first }
        groups = Dictionary(settings.groups.map { ($0.name, Set($0.agents)) }) { first, _ in first }
        agents = groups.values.reduce(into: Set(members.keys)) { $0.formUnion($1) }
        delays = Set(members.values.map(\.delay).filter { $0 > .zero }).sorted()
        for member in members.values { ringSizes[member.ring, default: 0] += 1 }
    }

    /// Counts the members of rings that are not open yet.
    func members(beyond openings: Openings) -> Int {
        openings.openRing.map { open in ringSizes.reduce(0) { $1.key > open ? $0 + $1.value : $0 } } ?? 0
    }

    /// Returns whether the queue's own stage admits this agent for a ticket that has waited for `waited`.
    func admits(_ agent: AgentID, to openings: Openings, waited: TimeSpan) -> Bool {
        // A new ticket's wait is slightly negative, because its `asOf` precedes its arrival.
        if let member = members[agent], member.ring <= openings.ring, member.delay <= max(waited, .zero) { return true }
        return openings.groups.contains { groups[$0]?.contains(agent) ?? false }
    }

    /// Returns whether the agent is admitted once all delays have passed.
    func mayAdmit(_ agent: AgentID, to openings: Openings) -> Bool {
        admits(agent, to: openings, waited: TimeSpan(microseconds: .max))
    }
}

/// The rings and groups that are open to a ticket in the queue's own stage.
struct Openings: Sendable, Hashable, Comparable {
    /// Members of this ring and lower ones are admitted.
    var ring = Int.max
    /// Sorted by name, without duplicates.
    var groups: [String] = []

    /// Nil if the queue has no rings.
    var openRing: Int? { ring == .max ? nil : ring }

    static func < (left: Openings, right: Openings) -> Bool {
        if left.ring != right.ring { return left.ring < right.ring }
        return left.groups.lexicographicallyPrecedes(right.groups)
    }
}
