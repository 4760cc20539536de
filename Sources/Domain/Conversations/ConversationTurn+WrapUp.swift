internal import Primitives

/// Wrap-up codes and after-contact work (docs/design/routing-semantics.md, section 5).
extension ConversationTurn {
    mutating func wrapUp(
        _ id: SegmentID, _ code: String, _ notes: String, _ agent: AgentID?
    ) -> ConversationReply {
        guard state.work != nil else { return .unknown }
        guard let segment = state.segments.first(where: { $0.id == id }), segment.connected != nil,
            !segment.role.isSilent
        else { return .unknownSegment }
        if let agent, segment.agent != agent { return .notOwner }
        guard segment.state != .connected else { return .segmentOpen }
        log(.wrapUpSet(id, code: code, notes: state.isErased ? "" : notes, byDefault: false))
        // The agent reports an awaited code to the queue, with the handling times. The conversation reports a code that
        // was not awaited, or a corrected one.
        if !segment.awaitsCode { reportCode(code, of: segment, insteadOf: segment.code) }
        // The agent takes a code to mean that a contact has ended. That message could overtake the queue's message that
        // no contact took place.
        if !neverReachedCustomer(segment) {
            outgoing.append(
                .logged(AgentCommand.wrappedUp(id.ticket, attempt: id.attempt, code: code), to: segment.agent.key))
        }
        notice(
            "conversation.wrappedUp",
            [
                .init("segment", .text(id.text)), .init("code", .text(code)),
                .init("ticket", .number(Double(id.ticket.number))), .init("attempt", .number(Double(id.attempt))),
            ])
        return .done
    }

    /// Whether an accepted offer led to no contact: the connection failed, or the callback was not answered.
    private func neverReachedCustomer(_ segment: Segment) -> Bool {
        guard segment.role == .owner else { return false }
        let calls = state.work?.callback?.attempts ?? []
        return segment.state == .withdrawn
            || segment.state == .completed && calls.contains { $0.outcome != .connected && $0.ended == segment.ended }
    }

    /// Makes a wrap-up code required for the segment. The agent's slot stays occupied for it.
    mutating func requestWrapUp(_ id: SegmentID, by agent: AgentID?) -> ConversationReply {
        guard state.work != nil else { return .unknown }
        guard let segment = state.segments.first(where: { $0.id == id }), segment.connected != nil,
            !segment.role.isSilent
        else { return .unknownSegment }
        if let agent, segment.agent != agent { return .notOwner }
        guard segment.state == .connected else { return .notConnected }
        if segment.owesCode { return .done }
        log(.wrapUpRequested(id))
        outgoing.append(
            .logged(AgentCommand.wrapUpRequested(id.ticket, attempt: id.attempt), to: segment.agent.key))
        return .done
    }

    /// Notifies an agent that awaits a code for an unknown conversation. The message needs confirmed leadership,
    /// because a deposed leader does not know the conversations that were created since.
    mutating func codeAwaited(_ ticket: Ticket, by agent: AgentID) {
        if state.work == nil { outgoing.append(.confirmed(AgentCommand.unknownConversation(ticket), to: agent.key)) }
    }

    mutating func wrapUpTimedOut(_ id: SegmentID, _ code: String?) {
        guard let segment = state.segments.first(where: { $0.id == id }) else { return }
        // A code was set at the same moment, and the queue has received the default code instead.
        if let given = segment.code { return reportCode(given, of: segment, insteadOf: code) }
        guard code != nil || segment.owesCode else { return }
        log(.wrapUpSet(id, code: code, notes: "", byDefault: true))
    }

    private mutating func reportCode(_ code: String, of segment: Segment, insteadOf before: String?) {
        guard code != before, let media = state.countedMedia(of: segment) else { return }
        let talk = (segment.ended ?? context.now) - (segment.connected ?? context.now)
        let work = HandledWork(media, ContactTimes(talk: talk), code: code)
        outgoing.append(.logged(QueueCommand.coded(work, insteadOf: before), to: segment.queue.key))
    }
}
