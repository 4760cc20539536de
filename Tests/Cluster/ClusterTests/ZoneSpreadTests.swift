import Cluster
import Primitives
import Testing

/// The registry spreads the founders' replicas over their zones by itself.
@Suite struct ZoneSpreadTests {
    private func node(_ index: Int) -> NodeID { NodeID("n\(index + 1)") }

    private func announcement(_ index: Int, _ zone: Character, release: FormatVersion = .newest) -> ClusterCommand {
        let profile = NodeProfile(zone: String(zone), disk: UInt64(index + 1), formats: FormatRange(through: release))
        return .announce(node(index), profile)
    }

    private func founded(_ zones: String) -> RegistryDesk {
        var desk = RegistryDesk()
        let nodes = (0..<zones.count).map(node)
        desk.ask(.found(ShardMap(shardCount: 64, nodes: nodes, replicationFactor: 3, format: .v25)))
        return desk
    }

    private func started(_ zones: String, release: FormatVersion = .newest) -> RegistryDesk {
        var desk = founded(zones)
        for (index, zone) in zones.enumerated() { desk.ask(announcement(index, zone, release: release)) }
        return desk
    }

    /// Counts the groups that have a majority in one zone.
    private func crowded(_ map: ShardMap) -> Int {
        map.groups.count { group in Set(map.replicas(of: group).map { map.member($0)?.zone }).count < 3 }
    }

    @Test(arguments: [("aabbcc", 66), ("abcab", 25)])
    func `no zone keeps the majority of a group`(zones: String, crowdedAtFirst: Int) {
        var desk = started(zones)
        #expect(crowded(desk.map) == crowdedAtFirst)
        _ = desk.settleAll()
        #expect(crowded(desk.map) == 0)
        #expect(desk.state.operations.map(\.state) == [.done])
    }

    @Test(arguments: ["abc", "aaa", "aab", "aaaaa", "abcabc"])
    func `nothing moves where the zones allow nothing better`(zones: String) {
        #expect(started(zones).state.operations.isEmpty)
    }

    @Test func `nothing moves to a founder that has not started`() {
        var desk = founded("aabbcc")
        for (index, zone) in "aabbc".enumerated() { desk.ask(announcement(index, zone)) }
        #expect(desk.state.operations.isEmpty)
    }

    @Test func `the last node of an upgrade starts a slow rebalance`() {
        var desk = started("aabbcc", release: .v25)
        desk.ask(.cancel(operation: 1))
        _ = desk.settleAll()
        for (index, zone) in "aabbc".enumerated() { desk.ask(announcement(index, zone)) }
        #expect(desk.state.operations.count == 1 && crowded(desk.map) == 66)
        desk.ask(announcement(5, "c"))
        #expect(desk.moving.count == 1)
        _ = desk.settleAll()
        #expect(crowded(desk.map) == 0)
    }

    @Test func `the replicas of a lost zone go to another one, although its first node's began to go to its second`() {
        var desk = started("aabbccdd")
        _ = desk.settleAll()
        let lost = [node(6), node(7)]
        desk.ask(.replace(lost[0]))
        func isStuck(_ group: ShardID) -> Bool {
            desk.map.target(of: group)?.contains(lost[1]) == true && !desk.map.replicas(of: group).contains(lost[1])
        }
        while let group = desk.moving.first, !isStuck(group) { desk.settle(group) }
        #expect(desk.moving.contains(where: isStuck))

        desk.ask(.replace(lost[1]))
        #expect(!desk.moving.contains(where: isStuck))
        _ = desk.settleAll()
        #expect(lost.flatMap(desk.map.groups(on:)).isEmpty && crowded(desk.map) == 0)
    }

    @Test func `zones that change one node at a time end in a plan for the last of them`() {
        var desk = started("aaaaaa")
        for (index, zone) in "aabbcc".enumerated() { desk.ask(announcement(index, zone)) }
        _ = desk.settleAll()
        #expect(crowded(desk.map) == 0)
    }
}
