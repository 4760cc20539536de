internal import Cluster
internal import ContactCentre
internal import Primitives

/// The shards of entities, as the checks see them.
extension SimulatedCluster {
    /// The directories of all lives of all nodes. An entity has no state before one of them has it.
    var directories: [EntityDirectory] { alive.map(\.directory) + formerDirectories }

    func shard(of entity: EntityID) -> ShardID { directories.shard(of: entity, in: founding) }

    func configurePlacement(_ node: inout ClusterNode.Settings) {
        guard !settings.groupAgents.isEmpty else { return }
        node.locator = ConfigurationLocator()
        node.groupAgents = settings.groupAgents[Int(StableHash.of(node.node.name) % UInt64(settings.groupAgents.count))]
    }
}

extension [EntityDirectory] {
    func shard(of entity: EntityID, in map: ShardMap) -> ShardID {
        for directory in self where entity.kind.isPlaceable { if let shard = directory[entity] { return shard } }
        return map.shard(of: entity)
    }
}
