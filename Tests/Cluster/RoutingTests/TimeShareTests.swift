import Primitives
import Routing
import Testing

/// What an agent tells each queue of its share of time (routing-semantics 9).
@Suite struct TimeShareTests {
    private var agent = Bench.agent(queues: [sales, QueueID("support")])

    private func shares(_ said: Said<AgentState>) -> [Int] {
        said.softToQueues.compactMap { if case .available(let word, _, _) = $0.command { word.timeShare } else { nil } }
    }

    private mutating func handle(_ key: String, for queue: String, seconds: Int64) -> [Int] {
        let work = agent.work(key, queue: queue)
        agent.connected(work)
        agent.wait(.seconds(seconds))
        let said = agent.give(.free(work.ticket, attempt: work.attempt, .end))
        return shares(said)
    }

    @Test mutating func `shares follow recent work, and a new leader tells the same`() {
        #expect(handle("c1", for: "sales", seconds: 100) == [1_000, 1_000])
        #expect(handle("c2", for: "support", seconds: 300) == [250, 750])
        agent.failOver()
        let said = agent.give(.announce(sales))
        #expect(shares(said) == [250])
        agent.wait(.seconds(3_600))
        #expect(handle("c3", for: "sales", seconds: 400) == [1_000, 50])
    }

    @Test mutating func `who serves one queue counts whole, whatever else it was given`() {
        agent = Bench.agent()
        #expect(handle("c1", for: "support", seconds: 400) == [1_000])
    }
}
