import Primitives
import Routing
import Testing

/// Interactions seen among all of their customer's (CE05, reporting), as values.
@Suite struct ContinuityTests {
    @Test func `pages have every interaction of a queue once, and no consult`() throws {
        var queue = Bench<QueueState>.queue()
        for number in 1...25 {
            queue.enqueue("c\(number)")
            guard number % 5 == 0 else { continue }
            queue.give(.enqueue(Enqueue(ticket: Ticket("c\(number)", 2), media: .chat, role: .consult)))
        }
        var (seen, after): ([String], ConversationID?) = ([], nil)
        for _ in 1...25 {
            guard case .interactions(let page, let next) = queue.give(.interactions(after: after, limit: 6)).reply
            else { throw WireError.truncated }
            #expect(page.count <= 6)
            seen += page.map(\.ticket.conversation.key)
            after = next
            if next == nil { break }
        }
        #expect(after == nil && seen.sorted() == (1...25).map { "c\($0)" }.sorted())
    }

    private func session(
        _ steps: [ContactStep], created: Instant, outboundBy agent: AgentID? = nil
    ) throws -> ContinuitySession {
        var customer = Bench<CustomerState>("zoe")
        customer.give(.create(CustomerProfile(), []))
        for step in steps { customer.give(.tell([], step)) }
        var conversation = Bench<ConversationState>("c2")
        conversation.now = created
        conversation.give(.create(NewConversation(queue: sales, media: .chat, outboundBy: agent)))
        guard case .view(let known) = customer.give(.view).reply,
            case .view(let view) = conversation.give(.view).reply
        else { throw WireError.truncated }
        return ContinuitySession(view, of: known, CentreState(key: CentreState.key), at: created)
    }

    @Test func `a customer came back after something that ended, or beside something older`() throws {
        let time = Bench<CustomerState>("zoe").now
        let (one, two) = (ConversationID("c1"), ConversationID("c2"))
        let (other, began) = (ContactStep.began(one, treatment: "hello"), ContactStep.began(two, treatment: "gold"))
        let ended = ContactStep.ended(one, isAbandoned: true, agent: nil)
        let (later, weeks) = (time + .seconds(60), time + .seconds(8 * 86_400))
        #expect(try !session([began], created: later).isReactive)
        #expect(try session([other, began], created: later).isReactive)
        #expect(try !session([began, other], created: later).isReactive, "the other one is newer")
        #expect(try session([other, ended, began], created: later).isReactive)
        #expect(try !session([began, other, ended], created: time).isReactive, "it ended later")
        #expect(try !session([other, ended, began], created: weeks).isReactive, "too long ago")
        #expect(try !session([other, ended, began], created: later, outboundBy: ann).isReactive, "the agent came")
        #expect(try !session([other, ended, .resumed(two)], created: later).isReactive, "the centre reopened it")
        #expect(try session([other, began], created: later).lastTreatment == "gold")
    }

    @Test func `who writes again in a thread that had ended came back`() throws {
        var (customer, conversation) = (Bench<CustomerState>(Samples.zoe.key), Bench<ConversationState>("c1"))
        var work = NewConversation(queue: sales, media: .message)
        work.identification = .known(Samples.zoe)
        let over = ConversationCommand.withdrawn(Ticket("c1", 1), wasConnected: false, triedDirect: false, attempts: [])
        for command in [.create(work), .abandon, over, .follow(work, within: .seconds(60))] {
            conversation.now = conversation.now + .seconds(1)
            customer.now = conversation.now
            for message in conversation.give(command).toCustomers { customer.give(message.command) }
        }
        guard let known = customer.state.view, case .view(let view) = conversation.give(.view).reply else {
            throw WireError.truncated
        }
        #expect(ContinuitySession(view, of: known, CentreState(key: CentreState.key), at: customer.now).isReactive)
    }
}
