public import Primitives

/// Decides the shards of queues and agents (docs/decisions/0078-placement-groups.md).
extension CentreState {
    /// The placement groups by division.
    public var placementGroups: [String: PlacementGroup] { indexes.placementGroups }

    /// Returns the shard of a queue or agent, or nil if its id is unused. Any other result is permanent.
    public func shard(of entity: EntityID, among count: UInt32) -> ShardID? {
        if let placement = placements[entity] { return placement.document.shard }
        return exists(entity) || removed[entity.description] != nil ? entity.shard(of: count) : nil
    }

    /// Applies and returns the placement that must precede a change, if the change adds an unused id to a group.
    mutating func place(_ what: CentreChange.What, version: UInt64, in context: DecisionContext) -> [CentreChange] {
        let limit = context.directory.groupAgents
        guard context.format >= .v25, limit > 0, let entity = what.placedEntity, let division = what.placedDivision,
            shard(of: entity, among: context.shardCount) == nil
        else { return [] }
        let group = placementGroups[division] ?? PlacementGroup(shard: shardForGroup(division, in: context))
        guard entity.kind == .agent ? group.agents < limit : group.queues < PlacementGroup.queueLimit else { return [] }
        let placement = EntityPlacement(shard: group.shard, group: division)
        let change = CentreChange(version: version, what: .placement(entity, placement))
        apply(change, at: context.now)
        return [change]
    }

    /// Prefers a shard without a group, then the node with the fewest members of groups, then such a shard.
    private func shardForGroup(_ division: String, in context: DecisionContext) -> ShardID {
        let leaders = context.directory.leaders
        var ofShard = [Int](repeating: 0, count: leaders.count)
        var ofNode: [NodeID?: Int] = [:]
        for group in placementGroups.values where group.shard.number < leaders.count {
            let number = Int(group.shard.number)
            let load = 1 + group.queues + group.agents
            ofShard[number] += load
            ofNode[leaders[number], default: 0] += load
        }
        func rank(_ number: Int) -> (Int, Int, Int, UInt64) {
            let tieBreak = StableHash.combine(StableHash.of(division), UInt64(number))
            return (min(ofShard[number], 1), ofNode[leaders[number]] ?? 0, ofShard[number], tieBreak)
        }
        return ShardID(UInt32(leaders.indices.min { rank($0) < rank($1) } ?? 0))
    }

    func locate(_ entity: EntityID, pins: Bool, in context: DecisionContext) -> Decision<CentreState> {
        guard entity.kind.isPlaceable else { return Decision(.unknown) }
        if let shard = shard(of: entity, among: context.shardCount) { return Decision(.located(shard)) }
        guard pins else { return Decision(.unknown) }
        let placement = EntityPlacement(shard: entity.shard(of: context.shardCount), group: nil)
        let change = CentreChange(version: nextVersion(at: context.now), what: .placement(entity, placement))
        return Decision(.located(placement.shard), events: [change])
    }

    /// A cache can receive a placement before or after the entity's document.
    mutating func store(placement: EntityPlacement, of entity: EntityID, _ version: UInt64) {
        let isCounted = exists(entity)
        countInGroup(entity, before: isCounted, after: false)
        placements.set(entity, to: Versioned(version: version, document: placement), version: version)
        if let name = placement.group, placementGroups[name] == nil {
            indexes.placementGroups[name] = PlacementGroup(shard: placement.shard)
        }
        countInGroup(entity, before: false, after: isCounted)
    }

    mutating func countInGroup(_ entity: EntityID, before: Bool, after: Bool) {
        guard before != after, let name = placements[entity]?.document.group else { return }
        if entity.kind == .agent {
            indexes.placementGroups[name]?.agents += after ? 1 : -1
        } else {
            indexes.placementGroups[name]?.queues += after ? 1 : -1
        }
    }

    private func exists(_ entity: EntityID) -> Bool {
        entity.kind == .agent ? agents[AgentID(entity.key)] != nil : queues[QueueID(entity.key)] != nil
    }
}

extension CentreChange.What {
    /// The queue or agent that has a permanent shard after this change.
    public var placedEntity: EntityID? {
        switch self {
        case .queue(let id, _): id.entity
        case .agent(let id, _), .agentInGroups(let id, _, _): id.entity
        case .placement(let entity, _): entity
        default: nil
        }
    }

    public var isPlacement: Bool {
        if case .placement = self { true } else { false }
    }

    /// The most bytes of the placement that is logged with this change.
    var placementBytes: Int { placedDivision.map { $0.utf8.count + name.utf8.count + 20 } ?? 0 }

    fileprivate var placedDivision: String? {
        switch self {
        case .queue(_, let document?): document.division
        case .agent(_, let document?), .agentInGroups(_, let document, _): document.division
        default: nil
        }
    }
}
