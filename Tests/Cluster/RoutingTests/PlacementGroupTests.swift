import Primitives
import Routing
import Testing

/// The configuration of a cluster with 64 shards on three nodes, whose groups take two agents.
@Suite final class PlacementGroupTests {
    private var centre = CentreState(key: CentreState.key)
    private let sales = QueueID("sales")
    private var directory = EntityDirectory()

    init() {
        directory.groupAgents = 2
        directory.leaders = (0..<64).map { NodeID("n\($0 % 3)") }
    }

    @discardableResult private func give(_ command: CentreCommand, at format: FormatVersion = .newest) -> CentreReply {
        var context = DecisionContext(now: .zero, random: SeededRandom(seed: 1), shardCount: 64, format: format)
        context.directory = directory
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

    /// Writes queues with their members as `apply` does, with one commit for each document.
    private func apply(_ teams: KeyValuePairs<String, [String]>) {
        var changes: [CentreChange.What] = teams.flatMap(\.value).map { agent($0) }
        for (name, agents) in teams {
            changes += [.queue(QueueID(name), QueueSettings())]
            changes += [.members(QueueID(name), agents.map { Membership(AgentID($0)) })]
        }
        var after = centre
        for what in changes { _ = after.stage(what, version: 1) }
        var planner = PlacementPlanner(after, directory: directory, shardCount: 64)
        give(.place(planner.place(changes.compactMap(\.placedEntity), unlessIn: centre)))
        for what in changes { put(what) }
    }

    private func shard(queue: String) -> ShardID? { centre.shard(of: QueueID(queue).entity, among: 64) }

    @Test func `each team of a division gets a shard on another node`() {
        apply(["q1": ["ann"], "q2": ["ann", "bob"], "q3": ["cy", "dee"], "q4": ["eve"]])
        #expect(Set([shard(queue: "q1"), shard(queue: "q2"), shard("ann"), shard("bob")]).count == 1)
        #expect(Set([shard(queue: "q3"), shard("cy"), shard("dee")]).count == 1)
        #expect(Set(["ann", "cy", "eve"].compactMap { shard($0) }.map { $0.number % 3 }).count == 3)
        apply(["q4": ["eve", "fay"]])
        #expect(shard("fay") == shard("eve"))
        put(agent("gus"))
        #expect(shard("gus") == hashed("gus"))
    }

    @Test func `a team that exceeds a group is placed by hash`() {
        apply(["q1": ["ann", "bob"], "q2": ["bob", "cy"]])
        #expect(centre.placementGroups.isEmpty && shard("ann") == hashed("ann"))
    }

    @Test func `without memberships, only a small part of a large division shares a shard`() {
        directory.groupAgents = 1_000
        for number in 0..<20 { put(.queue(QueueID("q\(number)"), QueueSettings())) }
        for number in 0..<210 { put(agent("a\(number)", in: QueueSettings().division)) }
        #expect(centre.placementGroups.map { [$0.queues, $0.agents] } == [[10, 200]])
    }

    @Test func `an agent without memberships joins the only team of its division`() {
        directory.groupAgents = 1_000
        apply(["q1": (0..<210).map { "a\($0)" }])
        put(agent("ann"))
        #expect(shard("ann") == shard(queue: "q1"))
    }

    @Test func `the first placement of an id holds`() {
        for number: UInt32 in [64, 3, 4] {
            give(.place([.placement(AgentID("ann").entity, EntityPlacement(shard: ShardID(number), group: nil))]))
        }
        put(agent("ann"))
        #expect(shard("ann") == ShardID(3))
    }

    @Test func `a division shares a shard until it outgrows its group`() throws {
        let changes = [agent("ann"), queue, agent("bob")].map { CentreChange(version: 0, what: $0) }
        give(.batch(changes, .init(subject: "a", node: "n")))
        let home = try #require(centre.placementGroups.first?.shard)
        #expect(shard("ann") == home && shard("bob") == home)
        put(agent("cy"))
        #expect(shard("cy") == hashed("cy") && centre.placementGroups.first?.agents == 2)
        put(.agent(AgentID("bob"), nil))
        put(agent("dee"))
        #expect(shard("dee") == home)
    }

    @Test func `groups spread over the nodes, and share no shard while one is free`() {
        for number in 0..<3 { put(agent("a\(number)", in: "d\(number)")) }
        #expect(Set(centre.placementGroups.map { $0.shard.number % 3 }).count == 3)
        for number in 3..<64 { put(agent("a\(number)", in: "d\(number)")) }
        #expect(Set(centre.placementGroups.map(\.shard)).count == 64)
    }

    @Test(arguments: [FormatVersion.v24, .v25])
    func `an id keeps its shard through a change of division and a deletion`(createdAt format: FormatVersion) {
        put(agent("ann"), at: format)
        let first = format == .v24 ? hashed("ann") : centre.placementGroups.first?.shard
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
        #expect(cache.placementGroups == centre.placementGroups && cache.placementGroups.first?.agents == 1)
    }
}
