internal import Primitives

/// One decision of a work item.
///
/// A command only records what is wanted: a bin, a pause, an agent. ``reconcile()`` then issues or withdraws the ticket
/// to match, and runs again after each reply from the queue.
struct WorkItemTurn {
    let before: WorkItemState
    let context: DecisionContext
    var inner: ConversationTurn
    var item: WorkItemRecord
    /// The token subject or agent who caused this decision.
    var author: String?
    /// Whether the command itself changed the priority.
    var hasSetPriority = false
    /// Only the timer breaches at the deadline itself, so a connection in that instant meets the SLA.
    var isTimer = false
    /// The agent to whom the command has offered the item.
    var reservedFor: AgentID?
    /// The events of the plan, in the order in which they fired.
    var fired: [Announcement] = []

    var conversation: ConversationState { inner.state }
    var routing: RoutingRequest { conversation.work?.routing ?? RoutingRequest() }
    var progress: WorkItemProgress {
        get { item.progress }
        _modify { yield &item.progress }
    }

    init(_ state: WorkItemState, _ item: WorkItemRecord, _ context: DecisionContext) {
        before = state
        self.item = item
        self.context = context
        inner = ConversationTurn(state.conversation, context: context)
    }

    mutating func create(_ new: NewWorkItem) -> Decision<WorkItemState> {
        author = new.by
        _ = inner.take(.create(new.work))
        if new.isPaused || new.status.category == .waiting { progress.plan.pause(at: context.now) }
        if new.status.category == .closed { inner.requestEnd(.completed) }
        reconcile()
        return finish(announcing: [creation] + fired + ending) { .created($0, isNew: true) }
    }

    /// The item returns to its queue or bin, and the timers that it missed fire.
    mutating func restore(conversation bytes: [UInt8]) -> Decision<WorkItemState> {
        let saved = progress.status.category
        guard inner.take(.restore(bytes)) == .done else { return Decision(.conversation(.unknown)) }
        dropClaim()
        let wasOpen = saved != .closed || conversation.ended == context.now
        reconcile()
        return finish(announcing: fired + (wasOpen ? ending : [])) { _ in .conversation(.done) }
    }

    mutating func decide(_ command: WorkItemCommand) -> Decision<WorkItemState> {
        isTimer = command == .due
        // The timer can be late, and a connected item has none for its SLA.
        passDeadlines()
        var embedded: ConversationReply?
        switch command {
        case .conversation(let command): embedded = forward(command)
        case .change(let change):
            author = change.by
            if let refusal = apply(change) { return Decision(refusal) }
        case .give(let assignment, let by, let reassigning):
            author = by
            if let refusal = give(assignment, reassigning: reassigning) { return Decision(refusal) }
        case .waiting(let ticket):
            if ticket == conversation.ticket, conversation.isWaiting, routing.recall == .report { escalate() }
        case .due, .create, .view, .replacedValues: break
        }
        reconcile()
        let (changes, ending) = (changes, ending)
        if !changes.isEmpty || progress.escalations != before.item?.progress.escalations { progress.version &+= 1 }
        return finish(announcing: fired + changes + ending) { embedded.map(WorkItemReply.conversation) ?? .view($0) }
    }

    // MARK: the ticket

    private mutating func reconcile() {
        passDeadlines()
        if conversation.isActive {
            if conversation.isShelved {
                reconcileShelved()
            } else if conversation.owner != nil {
                reconcileConnected()
            } else if conversation.isWaiting {
                reconcileWaiting()
            }
        }
        guard !conversation.isActive else { return }
        dropClaim()
        if progress.status.category != .closed {
            progress.status = WorkItemStatus(unnamedEndStatus, category: .closed)
        }
        if conversation.isErased {
            item.details.description = nil
            item.details.links = []
        }
    }

    /// A worktype's own closed status can state a result, such as "Paid", which only a completed item may get.
    private var unnamedEndStatus: String {
        // An item with a ticket ends only after its queue's reply.
        let reason = conversation.endReason ?? conversation.requestedEnd
        let own = item.details.closedStatus
        guard reason != .completed, own != WorkItemStatus.neutralEnd else { return own }
        return reason == .expired ? "Expired" : "Cancelled"
    }

    private mutating func reconcileShelved() {
        if progress.isClaimSent || progress.pausedAt != nil { dropClaim() }
        if hasPassed(progress.plan.expirationDate) {
            progress.expiredAt = progress.expiredAt ?? context.now
            return inner.requestEnd(.expired)
        }
        if progress.claim == nil { escalate() }
        reprioritise(recalling: nil)
        guard progress.pausedAt == nil, progress.workbin == nil || progress.claim != nil else { return }
        inner.enqueue(for: progress.claim)
        progress.isClaimSent = progress.claim != nil
    }

    private mutating func reconcileWaiting() {
        let isMisplaced = !progress.isClaimSent && (progress.workbin != nil || progress.claim != nil)
        if isMisplaced || progress.pausedAt != nil || hasPassed(progress.plan.expirationDate) {
            return inner.shelve(for: conversation.currentQueue)
        }
        // The ticket of a claim closes by itself if it is not accepted.
        let isDue = progress.claim == nil && hasPassed(progress.plan.nextEscalation)
        reprioritise(recalling: isDue ? (hasPassed(progress.plan.nextMove) ? .release : .report) : nil)
    }

    private mutating func reconcileConnected() {
        if progress.isClaimSent || !conversation.isLeaving { dropClaim() }
        var request = routing
        request.recall = nil
        inner.reroute(request)
        if !conversation.isLeaving, progress.expiredAt == nil, hasPassed(progress.plan.expirationDate) {
            progress.expiredAt = context.now
            fired.append(Announcement("expired", [.init("terminal", .flag(false))]))
        }
    }

    mutating func dropClaim() {
        progress.claim = nil
        progress.isClaimSent = false
    }

    // MARK: the result

    private mutating func finish(
        announcing announcements: [Announcement], reply: (WorkItemView) -> WorkItemReply
    ) -> Decision<WorkItemState> {
        let isInFlight = conversation.isLeaving || progress.claim != nil
        progress.pendingAuthor = isInFlight ? author ?? progress.pendingAuthor : nil
        let decided = inner.decision(.done, since: before.conversation)
        var events = decided.events.map(WorkItemEvent.conversation)
        var outgoing = decided.outgoing
        if let old = before.item {
            if old.details != item.details { events.append(.detailsSet(item.details)) }
            if old.progress != progress { events.append(.progressed(progress)) }
        } else {
            events.append(.created(item))
            if let source = item.details.conversation {
                let customer = conversation.work?.identification.customer
                let registration = ConversationCommand.addTask(conversation.id, customer: customer)
                outgoing.append(.logged(registration, to: source.key))
            }
        }
        let replaced = replacedValues(after: decided.events)
        events += replaced.events
        let after = WorkItemState(conversation, item, replaced: replaced.kept)
        return Decision(
            after.view.map(reply) ?? .refused(.unknown), events: events, after: after, outgoing: outgoing,
            notices: decided.notices + announcements.map(notice), archived: announcements.compactMap(historyEntry),
            erasesCachedReplies: decided.erasesCachedReplies)
    }
}
