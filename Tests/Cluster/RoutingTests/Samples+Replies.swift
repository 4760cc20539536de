import Primitives
import Routing

extension Samples {
    static let replyCommands: [QueueCommand] = [
        .awaitReply(ticket), .settleReply(ticket.conversation, isReplied: true),
    ]
    static let replyEvents: [QueueEvent] = [
        .replyAwaited(ticket), .replySettled(ticket.conversation, isReplied: false),
    ]
}
