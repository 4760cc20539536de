import Primitives
import Routing
import Testing

/// A task follows the customer of the conversation from which it was created.
@Suite struct TaskLinkTests {
    /// A chat and its task, with the chat's messages delivered at once.
    private struct Pair {
        static let taskID = ConversationID("w-" + String(repeating: "0", count: 26))

        var chat = Bench<ConversationState>("c1")
        var task = Bench<WorkItemState>(taskID.key)
        /// The task's messages to the chat that are still in flight.
        private var inFlight: [ConversationCommand]

        var work: NewConversation? { task.state.conversation.work }

        init(customer: CustomerID?) {
            var source = NewConversation(queue: sales, media: .message)
            var work = NewConversation(queue: sales, media: .workitem)
            source.identification = customer.map { .known($0) } ?? .anonymous
            work.identification = source.identification
            chat.give(.create(source))
            var details = WorkItemDetails(worktype: "order", closedStatus: "Closed")
            details.conversation = chat.state.id
            let new = NewWorkItem(
                work: work, details: details, status: WorkItemStatus("Open", category: .open),
                plan: WorkPlan(at: task.now), by: "ann")
            inFlight = task.give(.create(new)).toConversations.map(\.command)
        }

        mutating func register() { for command in inFlight { give(command) } }

        mutating func give(_ command: ConversationCommand) {
            for message in chat.give(command).outgoing where message.target == Self.taskID.entity {
                guard let command = try? ConversationCommand(decoding: message.payload) else { continue }
                task.give(.conversation(command))
            }
        }
    }

    private let zoe = Samples.zoe
    private let ben = CustomerID("ben")

    @Test func `a task follows a claim, its confirmation and a correction`() {
        var pair = Pair(customer: nil)
        pair.register()
        pair.give(.claim(zoe))
        #expect(pair.work?.identification == .known(zoe) && pair.work?.isUnverified == true)
        pair.give(.identify(zoe))
        #expect(pair.work?.verifiedCustomer == zoe)
        pair.give(.unlink(zoe, dropping: []))
        #expect(pair.work?.identification == .anonymous)
        pair.give(.identify(ben))
        #expect(pair.work?.verifiedCustomer == ben)
    }

    @Test func `a correction during the creation of a task reaches it`() {
        var pair = Pair(customer: zoe)
        pair.give(.unlink(zoe, dropping: []))
        pair.give(.identify(ben))
        #expect(pair.work?.verifiedCustomer == zoe)
        pair.register()
        pair.register()
        #expect(pair.work?.verifiedCustomer == ben)
        #expect(pair.chat.state.work?.tasks == [Pair.taskID])
    }

    @Test func `a task that was moved to another customer stays there`() {
        var pair = Pair(customer: zoe)
        pair.register()
        pair.task.give(.conversation(.unlink(zoe, dropping: [])))
        pair.task.give(.conversation(.identify(ben)))
        pair.give(.unlink(zoe, dropping: []))
        pair.give(.identify(CustomerID("eve")))
        #expect(pair.work?.verifiedCustomer == ben)
    }

    @Test func `a task gets the customer with which its conversation reopens`() {
        var pair = Pair(customer: nil)
        pair.register()
        pair.give(.end(by: nil))
        pair.give(.withdrawn(pair.chat.state.ticket, wasConnected: false, triedDirect: false, attempts: []))
        #expect(pair.chat.state.ended != nil)
        var next = NewConversation(queue: sales, media: .message)
        next.identification = .known(zoe)
        pair.give(.follow(next, within: .seconds(60)))
        #expect(pair.work?.verifiedCustomer == zoe)
        #expect(pair.chat.state.work?.tasks == [Pair.taskID])
    }
}
