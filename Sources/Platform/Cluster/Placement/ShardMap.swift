public import Primitives

/// Which nodes host which shard: the desired state, as decided by the meta group (decision 0013).
///
/// A group's own committed configuration is authoritative for its replicas, and its leader brings it in line with the
/// map. The map's epoch rises with each change, so the map with the higher epoch wins.
///
/// There are two groups in addition to the shards. The meta group hosts the cluster's registry, and its number is the
/// shard count. The key store has the next number.
public struct ShardMap: Sendable, Equatable {
    /// The maximum number of members.
    public static let memberLimit = 4_096
    /// The most groups: 1,024 shards, the meta group and the key store.
    public static let groupLimit = 1_026

    /// Rises by one with each change; 1 when the cluster is founded.
    public package(set) var epoch: UInt64
    public let shardCount: UInt32
    /// The number of replicas of each shard, if there are enough nodes.
    public package(set) var replicationFactor: Int
    /// A hash of the cluster's founding configuration. Nodes with different values never connect.
    public let founding: UInt64
    /// The version floor, which selects the format that nodes write. It is in every member's range, and only rises.
    public package(set) var floor: UInt32
    /// Whether the cluster began at format 25 or later, instead of being upgraded to it. It decides only the
    /// version byte, so that a stored map is written again as it was read.
    private var isFoundedAtV25 = false
    /// All nodes that are part of the cluster, in order of their names.
    public package(set) var members: [ClusterMember]
    /// The number that the next node gets; numbers are never used again.
    package var nextNumber: UInt32
    /// Indexed by group number.
    package var places: [ShardPlace]

    /// Creates the map of a new cluster. The replicas of shard `s` are on the nodes from `s mod n` on, in order of
    /// their names. The other groups are on the first nodes. Founders of every release must compute the same map.
    /// - Parameters:
    ///   - shardCount: a power of two from 1 to 1,024.
    ///   - replicationFactor: at most the number of nodes.
    public init(shardCount: UInt32, nodes: [NodeID], replicationFactor: Int = 1, format: FormatVersion = .newest) {
        precondition(!nodes.isEmpty, "a shard map needs a node")
        precondition((1...nodes.count).contains(replicationFactor), "\(nodes.count) nodes, \(replicationFactor) copies")
        let sorted = nodes.sorted()
        epoch = 1
        floor = format.floor
        self.shardCount = shardCount
        self.replicationFactor = replicationFactor
        let seed = UInt64(shardCount) << 8 | UInt64(replicationFactor)
        founding = sorted.reduce(seed) { StableHash.combine($0, StableHash.of($1.name)) }
        // Until a founder announces its range, it is assumed to read nothing newer than the founding format.
        let profile = NodeProfile(formats: FormatRange(through: format))
        members = sorted.enumerated().map { ClusterMember(node: $1, number: UInt32($0) + 1, profile: profile) }
        nextNumber = UInt32(sorted.count) + 1
        places = (0..<shardCount + 2).map { group in
            let first = group >= shardCount ? 0 : Int(group) % sorted.count
            return ShardPlace(
                founders: (0..<replicationFactor).map { copy in
                    ReplicaName(number: UInt32((first + copy) % sorted.count) + 1, decision: 0)
                })
        }
    }

    /// Three replicas for three nodes or more, otherwise one.
    public static func defaultReplicationFactor(nodes: Int) -> Int { nodes >= 3 ? 3 : 1 }

    /// Returns this initial map at a newer format, with the next epoch so that the other founders adopt it.
    func founded(at format: FormatVersion) -> ShardMap {
        guard format.floor > floor else { return self }
        var map = ShardMap(shardCount: shardCount, nodes: nodes, replicationFactor: replicationFactor, format: format)
        map.epoch = epoch + 1
        map.isFoundedAtV25 = format >= .v25
        return map
    }

    // MARK: Groups

    /// The group of the cluster's registry.
    public var meta: ShardID { ShardID(shardCount) }
    /// The group that stores the customers' keys. No other log contains them.
    public var keyStore: ShardID { ShardID(shardCount + 1) }
    /// The shards of entities.
    public var shards: [ShardID] { (0..<shardCount).map { ShardID($0) } }
    /// The shards, the meta group and the key store.
    public var groups: [ShardID] { (0...keyStore.number).map { ShardID($0) } }
    public var groupCount: Int { Int(shardCount) + 2 }

    /// Whether a group with this number exists. A peer can send any number.
    public func has(_ group: ShardID) -> Bool { group.number < places.count }

    /// Returns the shard by hash. For a queue or agent, use ``ClusterNode/knownShard(of:)``.
    public func shard(of entity: EntityID) -> ShardID {
        switch entity.kind {
        case .cluster: meta
        case .keys: keyStore
        default: entity.shard(of: shardCount)
        }
    }

    // MARK: Nodes

    /// The names of all nodes, in order.
    public var nodes: [NodeID] { members.map(\.node) }

    public func member(_ node: NodeID) -> ClusterMember? { members.first { $0.node == node } }
    func member(number: UInt32) -> ClusterMember? { members.first { $0.number == number } }

    /// Avoids copying the whole member.
    private func node(number: UInt32) -> NodeID? {
        members.indices.first { members[$0].number == number }.map { members[$0].node }
    }

    // MARK: Replicas

    package func place(of group: ShardID) -> ShardPlace { places[Int(group.number)] }

    /// Returns the nodes that host a group, as last reported to the registry. The first is the preferred leader.
    public func replicas(of group: ShardID) -> [NodeID] { has(group) ? nodes(place(of: group).replicas) : [] }

    /// Returns the nodes that a group is moving to, or nil if it is not moving.
    public func target(of group: ShardID) -> [NodeID]? {
        has(group) ? place(of: group).target.map { nodes($0) } : nil
    }

    func nodes(_ names: [ReplicaName]) -> [NodeID] { names.compactMap { node(number: $0.number) } }

    /// Whether a node hosts a group, is a target of its move, or may still be a voter after a cancelled move.
    public func hosts(_ node: NodeID, _ group: ShardID) -> Bool { replica(of: node, in: group) != nil }

    /// Returns the name of a node's current or future replica in a group.
    package func replica(of node: NodeID, in group: ShardID) -> ReplicaName? {
        guard has(group), let index = members.indices.first(where: { members[$0].node == node }) else { return nil }
        let number = members[index].number
        let place = places[Int(group.number)]
        return place.replicas.first { $0.number == number } ?? place.target?.first { $0.number == number }
            ?? place.leaving.first { $0.number == number }
    }

    /// Whether a node's replica of a group is a voter.
    public func votes(_ node: NodeID, in group: ShardID) -> Bool {
        let replicas = replicas(of: group)
        return replicas.prefix(ShardPlace.voters(of: replicas.count)).contains(node)
    }

    /// Whether this node is the group's only voter, so that the group can decide nothing without it.
    public func isOnlyVoter(_ node: NodeID, in group: ShardID) -> Bool {
        replicas(of: group).filter { votes($0, in: group) } == [node]
    }

    /// Returns the node that should lead a group when all nodes are healthy.
    public func preferredLeader(of group: ShardID) -> NodeID? {
        guard has(group) else { return nil }
        for replica in places[Int(group.number)].replicas {
            if let node = node(number: replica.number) { return node }
        }
        return nil
    }

    public func preferredLeader(of entity: EntityID) -> NodeID? { preferredLeader(of: shard(of: entity)) }

    /// Returns the groups that a node hosts or will host, including the meta group and the key store.
    public func groups(on node: NodeID) -> [ShardID] { groups.filter { hosts(node, $0) } }
}

/// The placement of one group.
package struct ShardPlace: Sendable, Equatable, WireValue {
    /// The most replicas of a group.
    package static let replicaLimit = 16

    /// The founding replicas, which form the group's first configuration.
    package let founders: [ReplicaName]
    /// The number of the latest placement decision, which the group's configurations carry. Initially 0.
    package var decision: UInt64 = 0
    /// The replicas, as confirmed by the group's leader. The first is the preferred leader.
    package var replicas: [ReplicaName]
    /// The replicas that the group is moving to, during a move.
    package var target: [ReplicaName]?
    /// The new replicas of a cancelled move. They may be voters until the leader confirms otherwise.
    package var leaving: [ReplicaName] = []

    /// Returns how many of `count` replicas are voters. Of two, only the first is: with two voters, the loss of either
    /// would stop the group. The second is a learner (decision 0015).
    package static func voters(of count: Int) -> Int { count == 2 ? 1 : count }

    /// The voters once the group has reached its target.
    var voters: ArraySlice<ReplicaName> { Self.voters(of: target ?? replicas) }
    /// The learners once the group has reached its target.
    var learners: ArraySlice<ReplicaName> { Self.learners(of: target ?? replicas) }

    private static func voters(of names: [ReplicaName]) -> ArraySlice<ReplicaName> {
        names.prefix(voters(of: names.count))
    }
    private static func learners(of names: [ReplicaName]) -> ArraySlice<ReplicaName> {
        names.dropFirst(voters(of: names.count))
    }

    /// Returns the group's other current, future and leaving replicas, if there is at most one: either none, or the one
    /// with which this replica shares a single vote. Returns nil if there are more.
    func partners(of name: ReplicaName) -> [ReplicaName]? {
        let all = Set(replicas + (target ?? []) + leaving)
        return all.count <= 2 ? all.filter { $0 != name } : nil
    }

    init(founders: [ReplicaName]) {
        self.founders = founders
        replicas = founders
    }

    package func encode(into writer: inout ByteWriter) {
        writer.write(founders)
        writer.writeVariable(decision)
        writer.write(replicas)
        writer.write(target != nil)
        if let target { writer.write(target) }
        writer.write(leaving)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        founders = try reader.readList(limit: Self.replicaLimit)
        decision = try reader.readVariable()
        replicas = try reader.readList(limit: Self.replicaLimit)
        target = try reader.readFlag() ? try reader.readList(limit: Self.replicaLimit) : nil
        leaving = try reader.readList(limit: Self.replicaLimit)
    }
}

/// The name of a replica: its node's number and the decision that placed it. A node that returns to a group gets a new
/// name, because it has lost its earlier votes and entries.
package struct ReplicaName: Sendable, Hashable, WireValue {
    private static let numberBits: UInt64 = 16

    package let number: UInt32
    /// 0 for the group's founders.
    package let decision: UInt64

    package init(number: UInt32, decision: UInt64) {
        self.number = number
        self.decision = decision
    }

    /// Both parts in one number, which is the replica's id in Raft.
    var raw: UInt64 { decision << Self.numberBits | UInt64(number) }

    init(raw: UInt64) {
        number = UInt32(raw & (1 << Self.numberBits - 1))
        decision = raw >> Self.numberBits
    }

    package func encode(into writer: inout ByteWriter) { writer.writeVariable(raw) }
    package init(from reader: inout ByteReader) throws(WireError) { self.init(raw: try reader.readVariable()) }
}

extension ShardMap: WireValue {
    private static let version: UInt8 = 2
    /// The same layout, for a cluster that was founded at format 25.
    private static let foundedVersion: UInt8 = 3

    public func encode(into writer: inout ByteWriter) {
        writer.write(isFoundedAtV25 ? Self.foundedVersion : Self.version)
        writer.write(epoch)
        writer.write(shardCount)
        writer.writeCount(replicationFactor)
        writer.write(founding)
        writer.write(floor)
        writer.write(members)
        writer.write(nextNumber)
        writer.write(places)
    }

    /// - Throws: ``WireError``, also for a map that violates the registry's invariants.
    public init(from reader: inout ByteReader) throws(WireError) {
        let version = try reader.read(UInt8.self)
        isFoundedAtV25 = version == Self.foundedVersion
        guard version == Self.version || isFoundedAtV25 else {
            throw .unknownTag("version of a shard map", Int(version))
        }
        epoch = try reader.read(UInt64.self)
        shardCount = try reader.read(UInt32.self)
        guard (1...1_024).contains(shardCount), shardCount & (shardCount - 1) == 0 else {
            throw .unknownTag("number of shards", Int(clamping: shardCount))
        }
        replicationFactor = try reader.readCount(each: 0, limit: ShardPlace.replicaLimit)
        founding = try reader.read(UInt64.self)
        floor = try reader.read(UInt32.self)
        members = try reader.readList(limit: Self.memberLimit)
        nextNumber = try reader.read(UInt32.self)
        places = try reader.readList(limit: Int(shardCount) + 2)
        guard places.count == groupCount, places.allSatisfy({ !$0.replicas.isEmpty && $0.target?.isEmpty != true }),
            replicationFactor > 0, Set(members.map(\.node)).count == members.count,
            Set(members.map(\.number)).count == members.count, members.allSatisfy({ $0.number <= UInt16.max })
        else {
            throw .unknownTag("places of a shard map", places.count)
        }
    }
}
