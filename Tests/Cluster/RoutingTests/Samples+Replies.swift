import Primitives
import Routing

extension Samples {
    private static let awaited = AwaitedReply(ticket, media: .email, skills: [], entered: .zero)
    private static let waitEnd = WaitEnd(at: .zero, repliedAfter: .microseconds(1))

    static let countedReplies: [ConversationCommand] = [.replyCounted(awaited, at: .zero)]
    static let replyCommands: [QueueCommand] = [
        .awaitReply(ticket), .settleReply(ticket.conversation, isReplied: true),
        .correctReply(awaited, from: waitEnd, to: nil),
    ]
    static let replyEvents: [QueueEvent] = [
        .replyAwaited(ticket), .replySettled(ticket.conversation, isReplied: false),
        .replyCorrected(awaited, from: nil, to: waitEnd),
    ]
}
