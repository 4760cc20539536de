import Primitives
import Routing
import Testing

/// A conversation checks the caller's right in the decision.
@Suite struct CheckedRequestTests {
    private let work = NewConversation(queue: sales, division: "north", media: .chat)

    @Test func `a right that does not cover the conversation changes nothing, and is not cached`() {
        var bench = Bench<ConversationState>("c1")
        #expect(bench.give(.checked(.end, .allDivisions)).reply == .undecided(awaitsOwner: false))
        bench.give(.create(work))
        #expect(bench.give(.checked(.end, .owner(ann))).reply == .undecided(awaitsOwner: true))
        bench.connected(agent: ann)
        for right in [CallerRight.owner(ben), .divisions([]), .divisions(["south"])] {
            let said = bench.give(.checked(.end, right))
            #expect(said.reply == .undecided(awaitsOwner: false) && said.reply.isTransient && said.saysNothing)
        }
        #expect(bench.give(.checked(.handle(.hold), .divisions(["south", "north"]))).reply == .done)
        bench.give(.add(ConversationID("s1"), .voice, sales, after: nil, by: ann))
        #expect(bench.give(.checked(.end, .owner(ann))).reply == .undecided(awaitsOwner: false))
    }

    @Test func `a replica that still shows the previous end of a thread is not taken for the result`() {
        var bench = Bench<ConversationState>("c1")
        bench.give(.create(work))
        bench.give(.abandon)
        bench.give(.withdrawn(Ticket(bench.state.id, 1), wasConnected: false, triedDirect: false, attempts: []))
        let (lagging, firstEnd) = (bench.state, bench.now)
        bench.give(.follow(work, within: .seconds(60)))
        let reply = bench.give(.checked(.end, .allDivisions)).reply
        let time = bench.now
        #expect(reply == .ending(ticket: 2, at: time))
        #expect(bench.state.isEnding && bench.state.view(endedAfter: 2, at: time) == nil)
        #expect(lagging.view(endedAfter: 2, at: firstEnd) == nil && lagging.view(endedAfter: 1, at: time) == nil)
        bench.give(.withdrawn(Ticket(bench.state.id, 2), wasConnected: false, triedDirect: false, attempts: []))
        #expect(bench.state.view(endedAfter: 2, at: time)?.endReason == .cancelled)
    }
}
