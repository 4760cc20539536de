import Cluster
import ContactCentre
import Primitives
import Routing
import Testing

/// Counts the work of routing, with the production entities on one shard in virtual time.
@Suite struct InteractionCostTests {
    @Test func `an interaction within a shard takes one log entry for each request, and no stream`() throws {
        let centre = OneShard(bound: 256)
        let (entries, decisions) = (centre.entries, centre.work[.decisions])
        centre.create("c1", in: "sales")
        try centre.acceptAndEnd("c1")
        centre.cluster.settle()
        #expect(centre.entries - entries == 3)
        #expect(centre.work[.decisions] - decisions <= 18)
        #expect(centre.work[.streamMessages] == 0 && centre.work[.acknowledgements] == centre.greetings)
    }

    @Test func `an interaction through streams takes at most 13 log entries and 10 messages`() throws {
        let centre = OneShard(bound: 0)
        let entries = centre.entries
        centre.create("c1", in: "sales")
        try centre.acceptAndEnd("c1")
        centre.cluster.settle()
        #expect((4...13).contains(centre.entries - entries))
        #expect((1...10).contains(centre.work[.streamMessages]))
    }

    @Test(arguments: [256, 1, 0])
    func `a freed agent takes the best ticket of its queues, without a window if all bids arrive at once`(
        bound: Int
    ) throws {
        let centre = OneShard(bound: bound)
        for (conversation, queue) in [("c1", "sales"), ("older", "sales"), ("newer", "help")] {
            centre.create(conversation, in: queue)
            centre.cluster.settle()
        }
        try centre.acceptAndEnd("c1")
        #expect(try centre.offers().count == (bound == 256 ? 2 : 1))
        centre.cluster.settle()
        #expect(try centre.offers().map { $0.text("conversation") } == ["c1", "older"])
    }
}

/// An agent who is free in two queues.
private struct OneShard {
    let cluster: TestCluster
    /// The acknowledgements with which the groups announced their epochs.
    private(set) var greetings = 0
    private let node = NodeID("n1")
    private let agent = AgentID("ann")

    init(bound: Int) {
        cluster = TestCluster(nodes: 1, shardCount: 1) {
            $0.table = .contactCentre
            $0.localMessages = bound
        }
        let queues = [QueueID("help"), QueueID("sales")]
        let rules = QueueSettings(version: 1, offers: OfferRules(afterContactWork: .none), members: [Membership(agent)])
        for queue in queues { call(QueueCommand.configure(rules), queue.key) }
        call(AgentCommand.configure(AgentSettings(version: 1, queues: queues)), agent.key)
        call(AgentCommand.setPresence(.available, onQueue: true), agent.key)
        cluster.world.advance(.seconds(1))
        greetings = work[.acknowledgements]
    }

    var work: WorkCounters { cluster.node(node).workCounters }
    var entries: Int { cluster.log(node).records(of: ShardID(0)).count }

    func offers() throws -> [Notice] {
        let notices = try cluster.log(node).records(of: ShardID(0)).flatMap { try LoggedEntities.notices(inRecord: $0) }
        return notices.filter { $0.name == "offer.alerting" }
    }

    func create(_ conversation: String, in queue: String) {
        call(ConversationCommand.create(NewConversation(queue: QueueID(queue), media: .voice)), conversation)
    }

    func acceptAndEnd(_ conversation: String) throws {
        let text = try #require(try offers().last?.text("offerId"))
        let offer = try #require(OfferID(text: text))
        call(QueueCommand.acceptOffer(offer, agent), offer.queue.key)
        call(ConversationCommand.end(by: agent), conversation)
    }

    private func call<Command: EntityCommand>(_ command: Command, _ key: String) {
        let context = CallContext(key: nil, timeout: .seconds(5), trace: .none)
        cluster.node(node).submit(command, to: Command.target(key), context: context) { _ in }
        cluster.world.drain()
    }
}
