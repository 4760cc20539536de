import Primitives
import Routing
import Testing

/// What a queue tells supervisors beside the steps of an offer.
@Suite struct QueueNoticeTests {
    @Test func `the fifth refusal of an interaction is told, and no earlier one`() throws {
        var queue = Bench.queue("a1", "a2", "a3", "a4", "a5")
        for number in 1...5 { queue.available("a\(number)") }
        var said = queue.enqueue("c1")
        for number in 1...5 {
            let work = try #require(said.offered(to: "a\(number)"))
            said = queue.give(.declineOffer(work.offer, AgentID("a\(number)")))
            #expect(said.notices.contains { $0.name == "queue.refusedOften" } == (number == 5))
        }
    }

    @Test func `work that was given by force says so when it is connected`() {
        var queue = Bench.queue("ann")
        queue.enqueue("c1")
        queue.give(.assign(Ticket("c1"), to: ann, .forced))
        let notices = queue.give(.ringing(Ticket("c1"), attempt: 1, ann)).notices
        #expect(notices.first { $0.name == "queue.connected" }?.text("approach") == "forced")
    }
}
