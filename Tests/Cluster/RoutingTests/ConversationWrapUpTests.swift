import Primitives
import Routing
import Testing

/// Wrap-up codes of a conversation's segments (routing-semantics 5).
@Suite struct ConversationWrapUpTests {
    @Test func `a code is taken from the agent of the segment once the contact is over, and frees the agent`() {
        var conversation = Bench.conversation()
        conversation.connected(owesCode: true)
        let segment = SegmentID(Ticket("c1"), attempt: 1)
        func code(_ code: String, _ agent: AgentID?) -> Said<ConversationState> {
            conversation.give(.wrapUp(segment, code: code, notes: "", by: agent))
        }
        #expect(code("sold", ann).reply == .segmentOpen)
        conversation.give(.end(by: ann))
        conversation.withdrawn(wasConnected: true, attempts: [conversation.attempt(1, .completed)])
        #expect(code("sold", ben).reply == .notOwner)
        let said = code("sold", ann)
        #expect(said.reply == .done)
        #expect(said.toAgents == [To("ann", .wrappedUp(Ticket("c1"), attempt: 1, code: "sold"))])
        #expect(conversation.view?.segments.first?.code == "sold")
        #expect(conversation.view?.segments.first?.state == .completed)
    }

    @Test func `notes on a customer who was forgotten meanwhile are not kept`() {
        var conversation = Bench.conversation()
        conversation.give(.identify(Samples.zoe))
        conversation.connected(owesCode: true)
        conversation.give(.end(by: ann))
        conversation.withdrawn(wasConnected: true, attempts: [conversation.attempt(1, .completed)])
        #expect(conversation.give(.erase(Samples.zoe)).reply == .done)
        let segment = SegmentID(Ticket("c1"), attempt: 1)
        #expect(conversation.give(.wrapUp(segment, code: "sold", notes: "Zoe again", by: ann)).reply == .done)
        #expect(conversation.view?.segments.first?.code == "sold")
        #expect(conversation.view?.segments.first?.notes == nil)
    }

    @Test func `an agent asks for time after the contact while it goes on, and a code is owed then`() {
        var conversation = Bench.conversation()
        conversation.connected()
        let segment = SegmentID(Ticket("c1"), attempt: 1)
        #expect(conversation.give(.requestWrapUp(segment, by: ben)).reply == .notOwner)
        #expect(
            conversation.give(.requestWrapUp(SegmentID(Ticket("c1"), attempt: 7), by: ann)).reply == .unknownSegment)
        var other = conversation
        let said = conversation.give(.requestWrapUp(segment, by: ann))
        #expect(said.reply == .done)
        #expect(said.toAgents == [To("ann", .wrapUpRequested(Ticket("c1"), attempt: 1))])
        for number in 0...1 {
            conversation.give(.end(by: ann))
            conversation.withdrawn(wasConnected: true, attempts: [conversation.attempt(1, .completed)])
            #expect(conversation.view?.segments.first?.state == (number == 0 ? .wrapUp : .completed))
            swap(&conversation, &other)
        }
        #expect(other.give(.requestWrapUp(segment, by: ann)).reply == .notConnected)
    }

    @Test func `the default code is set when time runs out, and never replaces a given one`() {
        var conversation = Bench.conversation()
        conversation.connected(owesCode: true)
        conversation.give(.end(by: ann))
        conversation.withdrawn(wasConnected: true, attempts: [conversation.attempt(1, .completed)])
        var other = conversation
        conversation.give(.wrapUpTimedOut(Ticket("c1"), attempt: 1, code: "lost"))
        #expect(conversation.view?.segments.first?.code == "lost")
        #expect(conversation.view?.segments.first?.codeByDefault == true)
        other.give(.wrapUp(SegmentID(Ticket("c1"), attempt: 1), code: "sold", notes: "", by: ann))
        other.give(.wrapUpTimedOut(Ticket("c1"), attempt: 1, code: "lost"))
        #expect(other.view?.segments.first?.code == "sold")
    }
}
