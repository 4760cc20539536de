import Primitives
import Routing
import Testing

/// What a journey hears beside the plain contact (requirements 000-index, section 4).
@Suite struct JourneyEventTests {
    private var bench = Bench<ConversationState>("c-7")

    private func work(outboundBy agent: AgentID? = nil) -> NewConversation {
        var work = NewConversation(queue: sales, media: .chat, outboundBy: agent)
        work.identification = .known(Samples.zoe)
        return work
    }

    private func line(_ event: JourneyEvent) -> String {
        ([event.type] + event.attributes.map(\.value)).joined(separator: " ")
    }

    @discardableResult private mutating func give(_ commands: ConversationCommand...) -> [String] {
        var lines: [String] = []
        for command in commands {
            for case .tell(let events, _) in bench.give(command).toCustomers.map(\.command) {
                lines += events.map(line)
            }
        }
        return lines
    }

    private func withdrawn(_ number: UInt32, wasConnected: Bool = false) -> ConversationCommand {
        .withdrawn(Ticket("c-7", number), wasConnected: wasConnected, triedDirect: false, attempts: [])
    }

    @Test mutating func `each wait has a start and an end in its own queue, though nobody came`() {
        give(.create(work()))
        let moved = give(.leaveQueue(Ticket("c-7", 1), .queue(QueueID("spare"))), withdrawn(1))
        #expect(moved == ["acdEndEvent sales", "acdStartEvent spare"])
        #expect(give(.abandon, withdrawn(2)) == ["acdEndEvent spare", "customerEndEvent abandoned"])
    }

    @Test mutating func `an automated outbound conversation waits in its queue`() {
        var automated = work()
        automated.isAutomated = true
        #expect(give(.create(automated)) == ["customerStartEvent chat outbound", "acdStartEvent sales"])
    }

    @Test mutating func `what an agent begins, and the work after it, are told once`() {
        #expect(give(.create(work(outboundBy: ann))).first == "outboundInitEvent ann")
        let (ticket, now) = (Ticket("c-7", 1), bench.now)
        let connection = Connection(agent: ann, attempt: 1, offered: now, owesCode: true, isOwn: true, receipt: nil)
        let talk = FinishedAttempt(
            attempt: 1, agent: ann, offered: now, connected: now, ended: now, outcome: .completed, receipt: nil)
        give(.connected(ticket, connection, attempts: []), .end(by: ann))
        give(.withdrawn(ticket, wasConnected: true, triedDirect: false, attempts: [talk]))
        bench.now = now + .seconds(12)
        let segment = SegmentID(ticket, attempt: 1)
        #expect(
            give(.wrapUp(segment, code: "sold", notes: "", by: ann)) == [
                "afterCallWorkEvent ann 12", "wrapUpEvent ann sold",
            ])
        #expect(give(.wrapUp(segment, code: "lost", notes: "", by: ann)) == ["wrapUpEvent ann lost"])
    }

    @Test func `a change of a customer says which parts, and nothing of what they hold`() {
        var customer = Bench<CustomerState>("zoe")
        customer.give(.create(CustomerProfile(name: "Zoe"), []))
        for revision: UInt64 in 1...2 {
            customer.give(.change(revision: revision, CustomerProfile(name: "Zoë"), Samples.contacts))
        }
        #expect(customer.state.history.events.map(line) == ["contactUpdateEvent name,identifiers"])
    }
}
