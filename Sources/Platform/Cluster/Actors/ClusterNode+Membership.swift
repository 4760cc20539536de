internal import Membership
internal import Primitives

/// Membership by gossip. It only prompts elections and informs operators; logs alone open, move and close shards.
extension ClusterNode {
    /// Creates the driver that sends and receives this node's gossip.
    static func gossip(
        _ settings: Settings, _ world: NodeWorld, send: @escaping @Sendable (Frame, NodeID) -> Void
    ) -> GossipDriver {
        var swim = Swim(
            id: settings.node, incarnation: settings.life, metadata: settings.metadata, settings: settings.swim,
            seed: world.seed, at: world.clock.now)
        swim.admitted = Set(settings.map.nodes)
        swim.planted = settings.planted
        let log = world.log
        return GossipDriver(
            swim, map: settings.map, loop: world.control, clock: world.clock, send: send,
            describe: { announced in
                var metadata = announced
                metadata.leads = led(settings, log)
                metadata.load = world.load()
                return metadata
            },
            changed: { change in
                if change.kind == .confirmed { log.suspected(change.member.id) }
                settings.memberChanged(change)
            },
            missed: { log.missesLink(to: $0) })
    }

    /// Returns a bitmap of the shards that this node leads.
    private static func led(_ settings: Settings, _ log: any ShardLog) -> [UInt8] {
        var bits = [UInt8](repeating: 0, count: Int(settings.map.shardCount + 7) / 8)
        for number in 0..<settings.map.shardCount where log.leader(of: ShardID(number)) == settings.node {
            bits[Int(number / 8)] |= 1 << (number % 8)
        }
        return bits
    }
}
