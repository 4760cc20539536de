internal import Primitives

/// Makes, confirms and undoes the link between a conversation and its customer.
extension ConversationTurn {
    @discardableResult
    mutating func link(to customer: CustomerID, isVerified: Bool) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        let current = work.identification.customer
        guard !state.isErased, current == nil || current == customer, isVerified || !work.ignoresClaims else {
            return take(.view)
        }
        setVerification(isUnverified: !isVerified)
        if current == nil {
            log(.identified(customer))
            updateTicket()
        }
        return take(.view)
    }

    mutating func unlink(from customer: CustomerID, dropping names: [String]) -> ConversationReply {
        guard state.work?.identification.customer == customer else { return take(.view) }
        log(.unlinked(dropping: names))
        updateTicket()
        notice("conversation.unlinked", [.init("customerId", .text(customer.key))])
        let step = ContactStep.unlinked(RemovedLink(state.id, at: context.now))
        outgoing.append(.logged(CustomerCommand.tell([], step), to: customer.key))
        for added in state.added {
            outgoing.append(.logged(ConversationCommand.unlink(customer, dropping: names), to: added.id.key))
        }
        return take(.view)
    }

    /// Stores a verification that followed from the attributes, if this turn's changes would otherwise reverse it.
    mutating func keepVerification(of before: ConversationState) {
        guard state.work?.identification.customer != nil, state.work?.verification == nil,
            let earlier = before.work, earlier.identification.customer != nil
        else { return }
        setVerification(isUnverified: earlier.isUnverified)
    }

    /// Only format 25 can confirm a link.
    mutating func setVerification(isUnverified: Bool) {
        guard let work = state.work, work.isUnverified != isUnverified else { return }
        if context.format >= .v25 {
            log(.verificationSet(isUnverified ? .unverified : .confirmed))
        } else if isUnverified {
            log(.attributesSet(work.markedAttributes))
        }
    }

    /// Offers name the customer, so the queue needs the change.
    private mutating func updateTicket() {
        guard let work = state.work, state.isWaiting else { return }
        sendToQueue(.change(state.ticket, work.routing))
    }
}
