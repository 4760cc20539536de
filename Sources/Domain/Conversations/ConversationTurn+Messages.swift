internal import Primitives

/// What is written in a conversation: it gives each message its place, and puts it aside (decision 0033).
extension ConversationTurn {
    mutating func post(_ content: MessageContent) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        // On its way out nobody would read it, unless its thread goes on behind the end.
        guard state.isOpen, state.requestedEnd == nil || state.next != nil else { return .alreadyEnded }
        // A call in self-service has a transcript of its prompts and inputs.
        guard work.media.isWritten || state.isLeased else { return .notWritten }
        if let agent = content.sender.agent, !state.hasCustomer(agent) { return .notOwner }
        if state.transcript == nil { log(.transcriptBegun(key: context.sealer.newKey())) }
        guard let transcript = state.transcript else { return .unknown }
        let message = PostedMessage(transcript.count &+ 1, at: transcript.next(at: context.now), content)
        log(.posted(at: message.time))
        if content.sender != .customer, context.format >= .v24 { log(.deliveryPending(message.number)) }
        archived.append(transcript.archived(message, by: context.sealer))
        // Never the words: events are kept where no erasure looks.
        notice(
            "conversation.messagePosted",
            [.init("number", .number(Double(message.number))), .init("from", .text(content.sender.name))]
                + (content.sender.agent.map { [.init("agent", .text($0.key))] } ?? []))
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

    /// Messages of a backup: only those that it had counted when it came back. Later numbers may have been given again since.
    /// - Returns: its view where there is none of these.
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
    /// Whether the customer hears this agent: not one who is consulted, listens or coaches.
    fileprivate func hasCustomer(_ agent: AgentID) -> Bool {
        guard requestedEnd == nil else { return false }
        return owner?.agent == agent
            || participants.contains { $0.role == .conference && $0.talks && $0.agent == agent }
    }
}
