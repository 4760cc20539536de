public import Primitives

/// Stores the shards of queues and agents (docs/decisions/0078-placement-groups.md).
extension CentreState {
    /// The placement groups that have members, in order of division and shard.
    public var placementGroups: [PlacementGroup] {
        indexes.placementGroups.values.flatMap(\.values).sorted { ($0.division, $0.shard) < ($1.division, $1.shard) }
    }

    /// Returns the shard of a queue or agent, or nil if its id is unused. Any other result is permanent.
    public func shard(of entity: EntityID, among count: UInt32) -> ShardID? {
        if let placement = placements[entity] { return placement.document.shard }
        return exists(entity) || removed[entity.description] != nil ? entity.shard(of: count) : nil
    }

    /// Applies and returns the placement that must precede a change, if the change adds an unused id to a group.
    mutating func place(_ what: CentreChange.What, version: UInt64, in context: DecisionContext) -> [CentreChange] {
        let (directory, count) = (context.directory, context.shardCount)
        guard context.format >= .v25, directory.groupAgents > 0, let entity = what.placedEntity,
            let division = what.placedDivision, shard(of: entity, among: count) == nil,
            let home = PlacementPlanner(self, directory: directory, shardCount: count).shard(for: entity, in: division)
        else { return [] }
        let placement = EntityPlacement(shard: home, group: division)
        let change = CentreChange(version: version, what: .placement(entity, placement))
        apply(change, at: context.now)
        return [change]
    }

    func place(_ placements: [CentreChange.What], in context: DecisionContext) -> Decision<CentreState> {
        var seen: Set<EntityID> = []
        let new = placements.filter { what in
            guard case .placement(let entity, let placement) = what, entity.kind.isPlaceable else { return false }
            return placement.shard.number < context.shardCount && shard(of: entity, among: context.shardCount) == nil
                && seen.insert(entity).inserted
        }
        return Decision(.done, events: new.map { CentreChange(version: nextVersion(at: context.now), what: $0) })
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
        countInGroup(entity, before: false, after: isCounted)
    }

    mutating func countInGroup(_ entity: EntityID, before: Bool, after: Bool) {
        guard before != after, let placement = placements[entity]?.document, let name = placement.group else { return }
        var groups = indexes.placementGroups[name] ?? [:]
        var group = groups[placement.shard] ?? PlacementGroup(division: name, shard: placement.shard)
        if entity.kind == .agent { group.agents += after ? 1 : -1 } else { group.queues += after ? 1 : -1 }
        groups[placement.shard] = group.queues + group.agents > 0 ? group : nil
        indexes.placementGroups[name] = groups.isEmpty ? nil : groups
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
