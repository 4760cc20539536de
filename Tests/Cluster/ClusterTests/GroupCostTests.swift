import Cluster
import ContactCentre
import Primitives
import Routing
import Testing

/// A queue and an agent in one placement group, among 32 shards.
@Suite struct GroupCostTests {
    private let n1 = NodeID("n1")
    private let sales = QueueID("sales")
    private let ann = AgentID("ann")
    private let cache: ConfigurationCache
    private let cluster = TestCluster(nodes: 1, shardCount: 32) {
        $0.table = .contactCentre
        $0.locator = ConfigurationLocator()
    }

    init() {
        cache = ConfigurationCache(node: cluster.node(n1)) { _ in nil }
        cache.start()
        let documents: [CentreChange.What] = [
            .queue(sales, QueueSettings(offers: OfferRules(afterContactWork: .none))),
            .agent(ann, AgentSettings(name: "Ann")), .members(sales, [Membership(ann)]),
        ]
        for what in documents { call(CentreCommand.put(what, expected: nil), CentreState.key) }
        cluster.settleAfterLosses()
        call(AgentCommand.setPresence(.available, onQueue: true), ann.key)
        cluster.world.advance(.seconds(1))
    }

    private var entries: Int { cluster.map.groups.reduce(0) { $0 + cluster.log(n1).records(of: $1).count } }

    @discardableResult
    private func call<Command: EntityCommand>(_ command: Command, _ id: String, key: String? = nil) -> Command.Reply? {
        let answer = Answer()
        let context = CallContext(key: key.map { RequestKey(scope: $0, body: 1) })
        cluster.node(n1).submit(command, to: Command.target(id), context: context) { answer.take($0) }
        cluster.world.drain()
        switch try? answer.results.first?.get() {
        case .typed(let reply): return reply as? Command.Reply
        case .bytes(let bytes): return try? Command.Reply(decoding: bytes)
        case nil: return nil
        }
    }

    @Test func `an interaction uses streams only to and from the conversation`() throws {
        let shard = try #require(cache.current.shard(of: sales.entity, among: 32))
        let id = try #require(["c1", "c2", "c3"].first { EntityID(.conversation, $0).shard(of: 32) != shard })
        let work = cluster.node(n1).workCounters
        let before = (entries: entries, messages: work[.streamMessages])
        call(ConversationCommand.create(NewConversation(queue: sales, media: .voice)), id, key: "k")
        let notices = try cluster.log(n1).records(of: shard).flatMap { try LoggedEntities.notices(inRecord: $0) }
        let text = try #require(notices.last { $0.name == "offer.alerting" }?.text("offerId"))
        call(QueueCommand.acceptOffer(try #require(OfferID(text: text)), ann), sales.key)
        #expect(call(ConversationCommand.end(by: ann), id) == .done)
        cluster.settle()
        #expect(entries - before.entries <= 7)
        // enqueue, connected, withdraw, over and withdrawn.
        #expect(work[.streamMessages] - before.messages <= 5)
    }
}
