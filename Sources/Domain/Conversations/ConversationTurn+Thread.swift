internal import Primitives

/// Continues a conversation when its customer writes again (docs/design/routing-semantics.md, section 5).
extension ConversationTurn {
    /// Creates the conversation, continues its open interaction, or reopens it with a preference for the last agent.
    mutating func follow(_ next: NewConversation, within window: TimeSpan) -> ConversationReply {
        guard let before = state.work else { return create(next) }
        let next = withoutIgnoredClaim(next)
        let isInTime = state.ended.map { context.now < $0 + window } ?? true
        guard isInTime, before.isOfSameCustomer(as: next) else { return .alreadyEnded }
        if state.ended != nil {
            reopen(with: next)
        } else if state.requestedEnd != nil {
            // No agent would read the message in an interaction that is ending, so reopen afterwards.
            if state.next == nil { log(.followed(next)) }
        } else if before.identification.customer == nil, let customer = next.identification.customer {
            link(to: customer, isVerified: !next.isUnverified, by: next.statedBasis)
        }
        return .located(state.ticket, state.currentQueue)
    }

    mutating func reopen(with next: NewConversation) {
        guard let before = state.work else { return }
        log(.reopened(before.followed(by: withoutIgnoredClaim(next), after: state.lastAgent)))
        notice("conversation.reopened", [])
        startInteraction()
    }

    /// Each message repeats the visitor's claim or the sender's address, also after an agent has corrected the link.
    private func withoutIgnoredClaim(_ next: NewConversation) -> NewConversation {
        guard let work = state.work else { return next }
        let isSameSender = !next.customer.isEmpty && next.customer.allSatisfy(work.customer.contains)
        guard next.isUnverified ? work.ignoresClaims : work.verification == .corrected && isSameSender else {
            return next
        }
        var corrected = next
        corrected.inheritLink(of: work, at: context.format)
        return corrected
    }
}

extension NewConversation {
    /// An unidentified customer matches any customer. An erased conversation matches none.
    fileprivate func isOfSameCustomer(as next: NewConversation) -> Bool {
        guard identification != .forgotten else { return false }
        guard let known = identification.customer, let other = next.identification.customer else { return true }
        return known == other
    }

    /// Returns the request for the next interaction, which combines this one with `next`.
    fileprivate func followed(by next: NewConversation, after agent: AgentID?) -> NewConversation {
        var work = next
        if let known = identification.customer {
            work.identification = .known(known)
            work.routing.customer = known
            work.routing.isDegraded = false
            work.verification = verification
        } else if next.identification.customer == nil {
            work.verification = verification ?? next.verification
        }
        if let agent { work.routing.targets.lastAgent = agent }
        work.division = division
        work.customer = customer.overlaid(with: next.customer)
        work.attributes = attributes.overlaid(with: next.attributes)
        return work
    }
}

extension [Attribute] {
    /// Puts the newer attributes first, so that the oldest are dropped at the limit.
    fileprivate func overlaid(with newer: [Attribute]) -> [Attribute] {
        let names = Set(newer.map(\.name))
        return Array((newer + filter { !names.contains($0.name) }).prefix(NewConversation.attributeLimit))
    }
}
