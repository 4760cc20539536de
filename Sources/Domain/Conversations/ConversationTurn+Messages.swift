internal import Primitives

/// Numbers a conversation's messages and archives them (decision 0033).
extension ConversationTurn {
    /// How long an ended conversation accepts the messages of a survey.
    private static let afterEndPeriod = TimeSpan.seconds(86_400)

    /// - Parameter ticket: keeps a program that serves a waiting customer from writing after an agent has connected.
    mutating func post(
        _ content: MessageContent, under ticket: UInt32? = nil, afterEnd: Bool = false
    ) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        if let ended = state.ended {
            guard afterEnd, !state.isErased, context.now < ended + Self.afterEndPeriod else { return .alreadyEnded }
        } else if state.requestedEnd != nil, state.next == nil {
            // No agent would read a message in a conversation that is ending, unless its thread will reopen it.
            return .alreadyEnded
        }
        if let ticket {
            guard state.owner == nil else { return .alreadyConnected }
            guard ticket == state.ticketNumber, !state.isLeased, !(state.isOpen && state.isShelved) else {
                return .leaving
            }
        }
        // A call that a flow serves has a transcript of its prompts and inputs.
        guard work.media.isWritten || state.isLeased || (ticket != nil && work.media == .voice) else {
            return .notWritten
        }
        if let agent = content.sender.agent, !state.hasCustomer(agent) { return .notOwner }
        if state.transcript == nil {
            log(.transcriptBegun(key: context.sealer.newKey()))
            awaitReplyToLiveTicket()
        }
        guard let transcript = state.transcript else { return .unknown }
        let message = PostedMessage(transcript.count &+ 1, at: transcript.next(at: context.now), content)
        log(.posted(at: message.time))
        if content.sender != .customer, context.format >= .v24 { log(.deliveryPending(message.number)) }
        archived.append(transcript.archived(message, by: context.sealer))
        if let copy = transcript.resealed(message, by: context.sealer) { archived.append(copy) }
        // Leave the message text out of the event, because erasure does not cover stored events.
        notice(
            "conversation.messagePosted",
            [.init("number", .number(Double(message.number))), .init("from", .text(content.sender.name))]
                + (content.sender.agent.map { [.init("agent", .text($0.key))] } ?? [])
                + (content.isForward ? [.init("forward", .flag(true))] : []))
        if content.sender.agent != nil, !content.isForward { noteReply(message.number) }
        if content.sender == .customer, context.planted != .snoozeIgnoresReply { wake(.reply) }
        return .posted(message.number, at: message.time)
    }

    mutating func reportDelivery(_ report: DeliveryReport) -> ConversationReply {
        guard let transcript = state.transcript, report.number > 0, report.number <= transcript.count else {
            return .unknown
        }
        var deliveries = transcript.deliveries
        let changed = deliveries.record(report)
        if deliveries != transcript.deliveries { log(.deliveryReported(report)) }
        if let first = changed.first, let last = changed.last, let result = deliveries.state(of: last) {
            notice(
                "conversation.deliveryChanged",
                [
                    .init("firstNumber", .number(Double(first))), .init("number", .number(Double(last))),
                    .init("state", .text(result.rawValue)),
                ])
        }
        return .delivery(deliveries.state(of: report.number))
    }

    /// Archives messages from a backup. Takes only those that the restored state had counted, because later numbers may
    /// have been reused since.
    /// - Returns: the conversation's view if no message qualifies.
    mutating func restoreMessages(_ items: [Archived]) -> ConversationReply {
        guard let transcript = state.transcript else { return .unknown }
        var inherited: [Archived] = []
        for item in items {
            guard let message = transcript.message(in: item.content, by: context.sealer), message.time == item.time
            else { return .unknown }
            if message.number <= transcript.inherited { inherited.append(item) }
        }
        archived += inherited
        return inherited.isEmpty ? take(.view) : .done
    }
}

extension ConversationState {
    /// Whether this agent talks with the customer, as opposed to being consulted, listening or coaching.
    fileprivate func hasCustomer(_ agent: AgentID) -> Bool {
        guard requestedEnd == nil else { return false }
        return owner?.agent == agent
            || participants.contains { $0.role == .conference && $0.talks && $0.agent == agent }
    }
}
