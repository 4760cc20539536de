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

    private var creation: ConversationCommand { .create(NewConversation(queue: sales, media: .voice)) }

    @Test func `an interaction with an idempotency key takes four log entries and no stream`() throws {
        let shard = try #require(cache.current.shardForConversations(in: sales, groupAgents: 1_000))
        let id = IDFormat.conversation.moving("c1", to: shard, of: 32)
        let before = entries
        call(ConversationCommand.propose(ConversationID(id)), "c1", key: "k")
        call(creation, id, key: "k placed")
        let notices = try cluster.log(n1).records(of: shard).flatMap { try LoggedEntities.notices(inRecord: $0) }
        let text = try #require(notices.last { $0.name == "offer.alerting" }?.text("offerId"))
        call(QueueCommand.acceptOffer(try #require(OfferID(text: text)), ann), sales.key)
        #expect(call(ConversationCommand.end(by: ann), id) == .done)
        cluster.settle()
        #expect(entries - before == 4 && cluster.node(n1).workCounters[.streamMessages] == 0)
    }

    @Test func `every attempt with a key is referred to the first proposal`() {
        let first = ConversationID("c2")
        #expect(call(ConversationCommand.propose(nil), "c1", key: "k") == .undecided(awaitsOwner: false))
        for command in [.propose(first), .propose(ConversationID("c3")), .propose(nil), creation] {
            #expect(call(command, "c1", key: "k") == .referred(first))
        }
        #expect(call(ConversationCommand.view, "c1") == .unknown)
    }

    @Test func `a proposal finds a conversation that was created by hash, with or without its cached reply`() throws {
        let created = try #require(call(creation, "c1", key: "k"))
        let proposal = ConversationCommand.propose(ConversationID("c2"))
        #expect(call(proposal, "c1", key: "k") == created)
        #expect(call(proposal, "c1", key: "not cached") == .referred(ConversationID("c1")))
    }
}
