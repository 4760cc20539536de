import Cluster
import ContactCentre
import Primitives
import Routing
import Testing

/// One node with a queue of 100 members, and one more agent.
@Suite struct ConfigurationCacheTests {
    private let n1 = NodeID("n1")
    private let sales = QueueID("sales")
    private let agents = (0...100).map { AgentID("a\($0)") }
    private let cluster = TestCluster(nodes: 1, shardCount: 32) { $0.table = .contactCentre }
    private let cache: ConfigurationCache

    init() {
        cache = ConfigurationCache(node: cluster.node(n1)) { _ in nil }
        cache.start()
        put(.queue(sales, QueueSettings()))
        for agent in agents { put(.agent(agent, AgentSettings(name: agent.key))) }
        put(.members(sales, agents.dropLast().map { Membership($0) }))
        cluster.settleAfterLosses()
    }

    @discardableResult private func call(_ command: any EntityCommand, _ entity: EntityID) -> (any EntityMessage)? {
        let answer = Answer()
        cluster.node(n1).submit(command, to: entity) { answer.take($0) }
        cluster.settle()
        guard case .success(.typed(let reply)) = answer.results.first else { return nil }
        return reply
    }

    private func put(_ what: CentreChange.What) { call(CentreCommand.put(what, expected: nil), CentreState.id) }

    private func queues(of agent: AgentID) -> [QueueID]? {
        guard case .view(let view) = call(AgentCommand.view, agent.entity) as? AgentReply else { return nil }
        return view.settings.queues
    }

    private var entryCount: Int { cluster.map.groups.reduce(0) { $0 + cluster.log(n1).records(of: $1).count } }

    @Test func `adding or removing one member takes at most five log entries`() {
        for members in [agents, Array(agents.dropFirst())] {
            let before = entryCount
            put(.members(sales, members.map { Membership($0) }))
            cluster.settleAfterLosses()
            #expect(entryCount - before <= 5)
            #expect(agents.filter { queues(of: $0) == [sales] } == members)
        }
    }

    @Test func `an agent with settings that the cache never saw is corrected`() {
        let missed = AgentSettings(version: cache.current.version + 1, name: agents[0].key)
        call(AgentCommand.configure(missed), agents[0].entity)
        #expect(queues(of: agents[0]) == [])
        put(.members(sales, agents.map { Membership($0) }))
        cluster.settleAfterLosses()
        #expect(queues(of: agents[0]) == [sales])
    }

    @Test func `changes of many slices that overtake each other leave every agent with the last one`() {
        let added = (10..<22).map { QueueID("q\($0)") }
        let documents = added.flatMap { queue -> [CentreChange.What] in
            [.queue(queue, QueueSettings()), .members(queue, agents.map { Membership($0) })]
        }
        let batch = CentreCommand.batch(
            documents.map { CentreChange(version: 0, what: $0) }, ChangeAuthor(subject: "ada", node: "n1"))
        cluster.node(n1).submit(batch, to: CentreState.id) { _ in }
        for _ in 0..<1_000 where !cache.hasBacklog(upTo: .max) { cluster.world.advance(TimeSpan(microseconds: 100)) }
        #expect(cache.hasBacklog(upTo: .max) && cache.current.queues.count == 1)

        put(.members(sales, []))
        cluster.settleAfterLosses()

        #expect(agents.allSatisfy { queues(of: $0) == added })
        #expect(!cache.hasBacklog(upTo: .max))
    }
}
