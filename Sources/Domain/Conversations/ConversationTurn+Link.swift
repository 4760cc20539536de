internal import Primitives

/// Makes, confirms and undoes the link between a conversation and its customer.
extension ConversationTurn {
    @discardableResult
    mutating func link(to customer: CustomerID, isVerified: Bool, by basis: IdentityBasis? = nil) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        let current = work.identification.customer
        guard !state.isErased, current == nil || current == customer, isVerified || !work.ignoresClaims else {
            return take(.view)
        }
        setVerification(isUnverified: !isVerified)
        if let basis, basis != work.statedBasis { log(.basisSet(basis)) }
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
        send(.unlink(customer, dropping: names), to: state.dependents)
        return take(.view)
    }

    /// Also sends the task any change of the link that it has missed since its creation began.
    mutating func addTask(_ task: ConversationID, startedWith customer: CustomerID?) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        guard !state.isErased, !work.tasks.contains(task) else { return .done }
        guard work.tasks.count < NewConversation.taskLimit else { return .crowded }
        log(.taskAdded(task))
        if let customer, customer != work.identification.customer { send(.unlink(customer, dropping: []), to: [task]) }
        sendLink(of: work, to: [task])
        return .done
    }

    /// Passes a new or confirmed link on to the added interactions and tasks, so that they appear in the same history
    /// and are erased with it. One that has been linked to another customer ignores this.
    mutating func linkDependents(since before: ConversationState) {
        guard !events.isEmpty else { return }
        let dependents = before.dependents
        guard !dependents.isEmpty, let work = state.work,
            before.work?.identification.customer == nil || before.work?.isUnverified != work.isUnverified
        else { return }
        sendLink(of: work, to: dependents)
    }

    private mutating func sendLink(of work: NewConversation, to targets: [ConversationID]) {
        guard let customer = work.identification.customer else { return }
        send(work.isUnverified && context.format >= .v25 ? .claim(customer) : .identify(customer), to: targets)
    }

    private mutating func send(_ command: ConversationCommand, to targets: [ConversationID]) {
        for target in targets { outgoing.append(.logged(command, to: target.key)) }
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

extension ConversationState {
    /// The added interactions and the tasks, which share its customer.
    public var dependents: [ConversationID] { added.map(\.id) + (work?.tasks ?? []) }
}
