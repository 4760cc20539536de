internal import Primitives

/// Lets the owner add a second medium: a separate outbound interaction, linked to this conversation (decision 0031).
extension ConversationTurn {
    /// The link and the message that creates the interaction are one log entry, so neither exists without the other.
    mutating func add(
        _ id: ConversationID, _ media: MediaType, in queue: QueueID, after over: ConversationID?, by agent: AgentID?
    ) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        if state.added.contains(where: { $0.id == id }) { return .done }
        guard state.isOpen, state.requestedEnd == nil else { return .alreadyEnded }
        guard let owner = state.owner else { return .notConnected }
        if let agent, agent != owner.agent { return .notOwner }
        guard !state.isLeaving else { return .leaving }
        guard !state.isDialing else { return .dialing }
        guard media != work.media, work.partOf == nil, state.added.last?.id == over else { return .mediumOpen }
        guard state.added.count < AddedInteraction.limit else { return .crowded }
        var second = NewConversation(
            queue: queue, division: work.division, media: media,
            routing: RoutingRequest(priority: work.routing.priority), customer: work.customer,
            attributes: work.attributes, excluded: work.allExcluded.filter { $0 != owner.agent },
            outboundBy: owner.agent)
        second.inheritLink(of: work, at: context.format)
        second.partOf = state.id
        log(.added(id))
        outgoing.append(.logged(ConversationCommand.create(second), to: id.key))
        notice(
            "conversation.interactionAdded",
            [.init("interaction", .text(id.key)), .init("agent", .text(owner.agent.key))])
        return .done
    }
}
