import Primitives
import Routing
import Testing

@Suite struct CentreBatchTests {
    private let author = ChangeAuthor(subject: "ada", node: "n1")
    private let queue = QueueID("q")
    private let agent = AgentID("a")

    /// The member list precedes the queue and the agent that it names.
    private var documents: [CentreChange.What] {
        [.members(queue, [Membership(agent)]), .queue(queue, QueueSettings()), .agent(agent, AgentSettings())]
    }

    private func creating(_ documents: [CentreChange.What]) -> CentreCommand {
        .batch(documents.map { CentreChange(version: 0, what: $0) }, author)
    }

    @Test func `a batch is logged whole under one version, or not at all`() {
        var centre = Bench<CentreState>(CentreState.key)
        let broken = centre.give(creating(documents.dropLast()))
        #expect(broken.events.isEmpty && broken.reply == .refused([.init("/0/agent", "there is no agent \"a\"")]))

        let decision = centre.give(creating(documents))
        #expect(decision.events == documents.map { CentreChange(version: centre.state.version, what: $0) })
        #expect(decision.archived.count == 3 && decision.notices.count == 3)

        let stale = centre.give(creating([.agent(AgentID("b"), AgentSettings()), documents[2]]))
        #expect(stale.events.isEmpty && stale.reply == .versionMismatch(current: centre.state.version))
    }

    @Test func `single commits come in an order that keeps every reference valid`() {
        let plan = CentreState(key: CentreState.key).commits(for: documents, limit: 1, by: author)
        #expect(plan.commits == [[documents[1]], [documents[2]], [documents[0]]])
    }

    @Test func `a cache that missed the removal of a queue drops its members when it is created again`() {
        var centre = Bench<CentreState>(CentreState.key)
        centre.give(creating(documents))
        var cache = centre.state
        centre.give(.put(.queue(queue, nil), expected: nil))
        centre.give(.put(documents[1], expected: nil))
        if case .changes(let changes, _, _) = centre.give(.changes(since: cache.version)).reply {
            for change in changes { cache.apply(change, at: .zero) }
        }
        #expect(cache.members == centre.state.members && cache.queues(of: agent).isEmpty)
    }
}
