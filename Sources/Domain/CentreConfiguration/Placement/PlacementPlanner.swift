public import Primitives

/// Chooses the shards of new queues and agents (docs/decisions/0078-placement-groups.md).
///
/// A team is a set of queues and agents that memberships connect, directly or through others.
public struct PlacementPlanner {
    private struct Size {
        var queues = 0
        var agents = 0

        var total: Int { queues + agents }

        func adding(_ other: Size) -> Size { Size(queues: queues + other.queues, agents: agents + other.agents) }
        func fits(_ limit: Size) -> Bool { queues <= limit.queues && agents <= limit.agents }

        static func of(_ entities: [EntityID]) -> Size {
            Size(queues: entities.count { $0.kind == .queue }, agents: entities.count { $0.kind == .agent })
        }
    }

    /// The most that a division alone brings together. It is small, because the division may grow to any size.
    private static let divisionLimit = Size(queues: 10, agents: 200)
    private static let queueLimit = 250

    private var centre: CentreState
    private let leaders: [NodeID?]
    private let shardCount: UInt32
    /// The most members of groups on one shard.
    private let limit: Size
    private var loads: [ShardID: Size] = [:]

    /// - Parameter centre: the configuration with all changes applied.
    public init(_ centre: CentreState, directory: EntityDirectory, shardCount: UInt32) {
        self.centre = centre
        self.shardCount = shardCount
        leaders = directory.leaders
        limit = Size(queues: Self.queueLimit, agents: directory.groupAgents)
        for group in centre.indexes.placementGroups.values.flatMap(\.values) {
            loads[group.shard] = load(of: group.shard).adding(Size(queues: group.queues, agents: group.agents))
        }
    }

    /// Returns a placement for each entity that has no shard in an earlier configuration.
    public mutating func place(_ entities: [EntityID], unlessIn before: CentreState) -> [CentreChange.What] {
        guard limit.agents > 0 else { return [] }
        let new = Set(entities.filter { before.shard(of: $0, among: shardCount) == nil })
        var visited: Set<EntityID> = []
        let teams = new.sorted().map { team(of: $0, skipping: &visited) }
        var placements: [CentreChange.What] = []
        for team in teams where team.count > 1 {
            let joining = team.filter(new.contains)
            let home = shard(
                for: joining, in: team, beside: team.compactMap { before.shard(of: $0, among: shardCount) })
            for entity in joining { placements.append(record(entity, on: home)) }
        }
        for entity in teams.filter({ $0.count == 1 }).joined() {
            placements.append(record(entity, on: division(of: entity).flatMap { shard(for: entity, in: $0) }))
        }
        return placements
    }

    /// Returns the shard for an entity without memberships, or nil for that of its hash.
    func shard(for entity: EntityID, in division: String) -> ShardID? {
        let added = Size.of([entity])
        guard let groups = centre.indexes.placementGroups[division] else { return freeShard(for: added, key: division) }
        guard groups.count == 1, let group = groups.values.first, takes(group.shard, added) else { return nil }
        if entity.kind == .queue { return group.queues < Self.divisionLimit.queues ? group.shard : nil }
        let isTeam = !Size(queues: group.queues, agents: group.agents).fits(Self.divisionLimit)
        return isTeam || group.agents < Self.divisionLimit.agents ? group.shard : nil
    }

    /// - Parameter others: the shard of each member that already exists.
    private func shard(for joining: [EntityID], in team: [EntityID], beside others: [ShardID]) -> ShardID? {
        guard Size.of(team).fits(limit) else { return nil }
        if others.isEmpty { return freeShard(for: .of(joining), key: team[0].description) }
        // A shard that has the majority also has the median.
        let median = others.sorted()[others.count / 2]
        return others.count(where: { $0 == median }) * 2 > others.count && takes(median, .of(joining)) ? median : nil
    }

    /// Prefers a shard without a group, then the node with the fewest members of groups, then such a shard.
    private func freeShard(for added: Size, key: String) -> ShardID? {
        let totals = leaders.indices.map { load(of: ShardID(UInt32($0))).total }
        let ofNode = Dictionary(zip(leaders, totals), uniquingKeysWith: +)
        let seed = StableHash.of(key)
        func rank(_ shard: ShardID) -> (Int, Int, Int, UInt64) {
            let number = Int(shard.number)
            let tieBreak = StableHash.combine(seed, UInt64(number))
            return (min(totals[number], 1), ofNode[leaders[number]] ?? 0, totals[number], tieBreak)
        }
        return leaders.indices.map { ShardID(UInt32($0)) }.filter { takes($0, added) }.min { rank($0) < rank($1) }
    }

    private func load(of shard: ShardID) -> Size { loads[shard] ?? Size() }
    private func takes(_ shard: ShardID, _ added: Size) -> Bool { load(of: shard).adding(added).fits(limit) }

    /// Also records the shard of the hash, so that the entity's creation does not place it by division.
    private mutating func record(_ entity: EntityID, on shard: ShardID?) -> CentreChange.What {
        guard let shard else { return .placement(entity, .init(shard: entity.shard(of: shardCount), group: nil)) }
        let placement = EntityPlacement(shard: shard, group: division(of: entity))
        centre.store(placement: placement, of: entity, centre.version)
        loads[shard] = load(of: shard).adding(.of([entity]))
        return .placement(entity, placement)
    }

    private func division(of entity: EntityID) -> String? {
        guard entity.kind == .agent else { return centre.queues[QueueID(entity.key)]?.document.division }
        return centre.agents[AgentID(entity.key)]?.document.division
    }

    /// Returns no members if the team has been visited.
    private func team(of first: EntityID, skipping visited: inout Set<EntityID>) -> [EntityID] {
        var team = visited.insert(first).inserted ? [first] : []
        var next = 0
        while next < team.count {
            for other in partners(of: team[next]) where visited.insert(other).inserted { team.append(other) }
            next += 1
        }
        return team
    }

    private func partners(of entity: EntityID) -> [EntityID] {
        if entity.kind == .agent { return centre.effective(AgentID(entity.key))?.queues.map(\.entity) ?? [] }
        guard let queue = centre.effective(QueueID(entity.key)) else { return [] }
        return queue.members.map(\.agent.entity) + queue.groups.flatMap(\.agents).map(\.entity)
    }
}
