import Primitives
import Routing
import Testing

/// The configuration of a cluster with 64 shards on three nodes, whose groups take two agents.
@Suite final class PlacementGroupTests {
    private var centre = CentreState(key: CentreState.key)
    private let sales = QueueID("sales")

    @discardableResult private func give(_ command: CentreCommand, at format: FormatVersion = .newest) -> CentreReply {
        var context = DecisionContext(now: .zero, random: SeededRandom(seed: 1), shardCount: 64, format: format)
        context.directory.groupAgents = 2
        context.directory.leaders = (0..<64).map { NodeID("n\($0 % 3)") }
        var soft = CentreState.freshSoft()
        let decision = centre.decide(command, soft: &soft, in: &context)
        for event in decision.events { centre.apply(event, at: .zero) }
        #expect(decision.after ?? centre == centre)
        return decision.reply
    }

    private func put(_ what: CentreChange.What, at format: FormatVersion = .newest) {
        give(.put(what, expected: nil), at: format)
    }
    private func shard(_ agent: String) -> ShardID? { centre.shard(of: AgentID(agent).entity, among: 64) }
    private func hashed(_ agent: String) -> ShardID { AgentID(agent).entity.shard(of: 64) }

    private func agent(_ key: String, in division: String = "north") -> CentreChange.What {
        var settings = AgentSettings(name: key)
        settings.division = division
        return .agent(AgentID(key), settings)
    }

    private var queue: CentreChange.What {
        var settings = QueueSettings()
        settings.division = "north"
        return .queue(sales, settings)
    }

    @Test func `a division shares a shard until it outgrows its group`() throws {
        let changes = [agent("ann"), queue, agent("bob")].map { CentreChange(version: 0, what: $0) }
        give(.batch(changes, .init(subject: "a", node: "n")))
        let home = try #require(centre.placementGroups["north"]?.shard)
        #expect(shard("ann") == home && shard("bob") == home)
        put(agent("cy"))
        #expect(shard("cy") == hashed("cy") && centre.placementGroups["north"]?.agents == 2)
        put(.agent(AgentID("bob"), nil))
        put(agent("dee"))
        #expect(shard("dee") == home)
    }

    @Test func `groups spread over the nodes, and share no shard while one is free`() {
        for number in 0..<3 { put(agent("a\(number)", in: "d\(number)")) }
        #expect(Set(centre.placementGroups.values.map { $0.shard.number % 3 }).count == 3)
        for number in 3..<64 { put(agent("a\(number)", in: "d\(number)")) }
        #expect(Set(centre.placementGroups.values.map(\.shard)).count == 64)
    }

    @Test(arguments: [FormatVersion.v24, .v25])
    func `an id keeps its shard through a change of division and a deletion`(createdAt format: FormatVersion) {
        put(agent("ann"), at: format)
        let first = format == .v24 ? hashed("ann") : centre.placementGroups["north"]?.shard
        for change in [agent("ann", in: "south"), .agent(AgentID("ann"), nil), agent("ann", in: "west")] {
            put(change)
            #expect(shard("ann") == first)
        }
        #expect(centre.placementGroups.count == (format == .v24 ? 0 : 1))
    }

    @Test func `an id that has received a message stays on the shard of its hash`() {
        let ann = AgentID("ann").entity
        #expect(give(.locate(ann, pins: false)) == .unknown && shard("ann") == nil)
        #expect(give(.locate(ann, pins: true)) == .located(hashed("ann")))
        put(agent("ann"))
        #expect(shard("ann") == hashed("ann") && centre.placementGroups.isEmpty)
    }

    @Test func `a caller cannot write a placement`() {
        put(.placement(AgentID("ann").entity, EntityPlacement(shard: ShardID(3), group: nil)))
        #expect(shard("ann") == nil)
    }

    @Test func `a snapshot and a cache have the same groups`() throws {
        for change in [queue, agent("ann"), agent("bob"), .agent(AgentID("bob"), nil)] { put(change) }
        var writer = ByteWriter()
        centre.encodeState(into: &writer)
        var reader = ByteReader(writer.bytes)
        #expect(try CentreState(key: CentreState.key, decodingState: &reader) == centre)
        var cache = CentreState(key: CentreState.key)
        for change in centre.changes(after: 0) { cache.apply(try CentreChange(decoding: change.encoded), at: .zero) }
        #expect(cache.placementGroups == centre.placementGroups && cache.placementGroups["north"]?.agents == 1)
    }
}
