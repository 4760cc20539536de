internal import Primitives

/// What a contact was about (routing-semantics 5).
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
        // The agent tells the queue, with what the work took; of a code that nobody waits for, or another one, we do.
        if !segment.awaitsCode { reportCode(code, of: segment, insteadOf: segment.code) }
        // To the agent a code says that a contact has ended, and it may overtake the queue's word that there was none.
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

    /// Whether an accepted offer came to nothing: its connection failed, or its customer was called in vain.
    private func neverReachedCustomer(_ segment: Segment) -> Bool {
        guard segment.role == .owner else { return false }
        let calls = state.work?.callback?.attempts ?? []
        return segment.state == .withdrawn
            || segment.state == .completed && calls.contains { $0.outcome != .connected && $0.ended == segment.ended }
    }

    /// A code is owed from now on, and the slot kept for it.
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

    /// Confirmed: a deposed leader does not know what was created since.
    mutating func codeAwaited(_ ticket: Ticket, by agent: AgentID) {
        if state.work == nil { outgoing.append(.confirmed(AgentCommand.unknownConversation(ticket), to: agent.key)) }
    }

    mutating func wrapUpTimedOut(_ id: SegmentID, _ code: String?) {
        guard let segment = state.segments.first(where: { $0.id == id }) else { return }
        // Somebody gave one at the same moment, and the queue was told the other.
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
