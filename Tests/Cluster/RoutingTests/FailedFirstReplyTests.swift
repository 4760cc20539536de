import Primitives
import Routing
import Testing

/// A reply that fails answers nothing (routing-semantics 10).
@Suite struct FailedFirstReplyTests {
    /// A mail that Ann has accepted, with its queue. They exchange the messages about replies.
    private struct Mail {
        var queue = Bench.queue("ann")
        var conversation = Bench<ConversationState>("c1")

        init() throws {
            let work = try queue.alerting()
            queue.give(.awaitReply(work.ticket))
            queue.give(.acceptOffer(work.offer, ann))
            conversation.sealer = Mask()
            conversation.give(.create(NewConversation(queue: sales, media: .email)))
            conversation.give(.post(MessageContent(from: .customer, "Hello")))
            conversation.connected()
        }

        var counts: ContactCounts {
            queue.state.figures.halfHours.all.flatMap(\.figures.media.values).reduce(ContactCounts(), +)
        }

        var outcome: [UInt64] { [counts.answered, counts.answeredInTime, counts.leftQueue] }

        mutating func give(_ command: ConversationCommand) {
            conversation.now = max(conversation.now, queue.now)
            for message in conversation.give(command).toQueues {
                switch message.command {
                case .settleReply, .correctReply:
                    for reply in queue.give(message.command).toConversations { give(reply.command) }
                default: break
                }
            }
        }

        mutating func reply(after seconds: Int64 = 0) {
            queue.wait(.seconds(seconds))
            give(.post(MessageContent(from: .agent(ann), "Hi")))
        }

        mutating func report(_ state: DeliveryState, of number: UInt64) {
            give(.reportDelivery(DeliveryReport(state, of: number)))
        }

        mutating func end() {
            give(.end(by: ann))
            give(.withdrawn(Ticket("c1"), wasConnected: true, triedDirect: false, attempts: []))
        }
    }

    @Test func `the wait continues after a failure, until the next reply`() throws {
        var mail = try Mail()
        mail.reply(after: 5)
        #expect(mail.outcome == [1, 1, 1])

        for _ in 1...2 { mail.report(.failed, of: 2) }
        #expect(mail.outcome == [0, 0, 0] && mail.counts.waited == .zero)

        mail.reply(after: 40)
        #expect(mail.outcome == [1, 0, 1] && mail.counts.waited >= .seconds(45) && mail.counts.waited < .seconds(46))
        #expect(!mail.queue.state.hasAwaitedReplies)
    }

    @Test func `a reply that was sent before the failure was known takes its place`() throws {
        var mail = try Mail()
        mail.reply(after: 5)
        mail.reply(after: 5)
        mail.queue.wait(.seconds(60))
        mail.report(.failed, of: 2)
        #expect(mail.outcome == [1, 1, 1] && mail.counts.waited >= .seconds(10) && mail.counts.waited < .seconds(11))
    }

    @Test func `a failure after the end leaves the entry unanswered, until a late receipt takes it back`() throws {
        var mail = try Mail()
        mail.reply()
        mail.end()
        mail.report(.failed, of: 2)
        #expect(mail.outcome == [0, 0, 1])

        mail.report(.delivered, of: 2)
        #expect(mail.outcome == [1, 1, 1])
    }

    @Test func `a failure after a transfer corrects the queue that was left`() throws {
        var mail = try Mail()
        mail.reply()
        mail.give(.transfer(Transfer(to: .queue(QueueID("experts")))))
        mail.give(.withdrawn(Ticket("c1"), wasConnected: true, triedDirect: false, attempts: []))
        mail.report(.failed, of: 2)
        #expect(mail.outcome == [0, 0, 1])
    }

    @Test func `the failure of a later reply changes nothing`() throws {
        var mail = try Mail()
        for _ in 1...12 { mail.reply() }
        mail.report(.failed, of: 3)
        #expect(mail.outcome == [1, 1, 1])
    }
}
