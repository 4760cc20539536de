extension ConversationState {
    /// Accepts another id for this one's idempotency key, unless the key has already created this conversation. The
    /// shard caches the reply, except that to a look-up.
    func reply(toProposal proposed: ConversationID?) -> ConversationReply {
        guard let proposed else { return .undecided(awaitsOwner: false) }
        return .referred(work == nil ? proposed : id)
    }
}
