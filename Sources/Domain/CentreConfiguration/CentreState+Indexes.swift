internal import Primitives

/// Look-ups that need no scan of the documents.
extension CentreState {
    /// Derived from the documents, and never encoded.
    struct Indexes: Sendable, Equatable {
        var queuesOfAgent = ReverseIndex<AgentID, QueueID>()
        var groupsOfAgent = ReverseIndex<AgentID, String>()
        var queuesOfGroup = ReverseIndex<String, QueueID>()
        var agentsOfSubject = ReverseIndex<String, AgentID>()
        var placementGroups: [String: [ShardID: PlacementGroup]] = [:]
    }

    /// The groups whose members all have one membership version, so that a batch visits each group once, not once for
    /// each agent who joins it. It only saves work, and is neither encoded nor compared.
    struct TouchedGroups: Sendable, Equatable {
        var version: UInt64 = 0
        var ids: Set<String> = []

        static func == (_: Self, _: Self) -> Bool { true }
    }

    /// The queues of which an agent is a member, in order of their ids.
    public func queues(of agent: AgentID) -> [QueueID] { indexes.queuesOfAgent[agent] }

    /// The groups to which an agent belongs, in order of their ids.
    public func groups(of agent: AgentID) -> [String] { indexes.groupsOfAgent[agent] }

    /// Returns the agent with this subject at an identity provider. An agent that has no subject is found by its id.
    public func agent(withSubject subject: String) -> AgentID? {
        if let linked = indexes.agentsOfSubject[subject].first { return linked }
        let id = AgentID(subject)
        return agents[id].flatMap { $0.document.subject == nil ? id : nil }
    }

    mutating func store(queue id: QueueID, _ new: QueueSettings?, _ version: UInt64) {
        let old = queues[id]?.document
        countInGroup(id.entity, before: old != nil, after: new != nil)
        indexes.queuesOfGroup.update(id, from: old?.routing.method.groups, to: new?.routing.method.groups)
        queues[id] = new.map { Versioned(version: version, document: $0) }
    }

    mutating func store(agent id: AgentID, _ new: AgentSettings?, _ version: UInt64) {
        let old = agents[id]?.document
        countInGroup(id.entity, before: old != nil, after: new != nil)
        indexes.agentsOfSubject.update(id, from: old?.subject.map { [$0] }, to: new?.subject.map { [$0] })
        agents.set(id, to: new.map { Versioned(version: version, document: $0) }, version: version)
    }

    mutating func store(members id: QueueID, _ new: [Membership]?, _ version: UInt64) {
        indexes.queuesOfAgent.update(id, from: members[id]?.document.map { $0.agent }, to: new?.map { $0.agent })
        members[id] = new.map { Versioned(version: version, document: $0) }
    }

    mutating func store(group id: String, _ new: GroupDocument?, _ version: UInt64) {
        indexes.groupsOfAgent.update(id, from: groups[id]?.document.agents, to: new?.agents)
        groups[id] = new.map { Versioned(version: version, document: $0) }
        touchedGroups.ids.remove(id)
    }

    /// Adds an agent that the group lacks, or removes one that it has, without indexing the others again.
    mutating func store(_ agent: AgentID, inGroup id: String, isMember: Bool, _ version: UInt64) {
        guard var group = groups.removeValue(forKey: id)?.document else { return }
        if isMember { group.agents.append(agent) } else { group.agents.removeAll { $0 == agent } }
        indexes.groupsOfAgent.update(id, from: isMember ? nil : [agent], to: isMember ? [agent] : nil)
        groups[id] = Versioned(version: version, document: group)
    }

    /// Indexes the queues, members and groups of a state that has just been decoded.
    mutating func buildIndexes() {
        for (id, old) in exchange(&queues, with: [:]) { store(queue: id, old.document, old.version) }
        for (id, old) in exchange(&members, with: [:]) { store(members: id, old.document, old.version) }
        for (id, old) in exchange(&groups, with: [:]) { store(group: id, old.document, old.version) }
    }
}
