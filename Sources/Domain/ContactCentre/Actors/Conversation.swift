public import Cluster
public import Distributed
public import Primitives
public import Routing

/// A conversation, callback or work item: issues tickets to queues and records who handled it.
///
/// ``ConversationState`` has the rules. Unless stated otherwise, a ``ConversationReply`` is `done` or the reason
/// why nothing changed. `by` names the acting agent, who must own the contact or segment; nil skips that check.
public distributed actor Conversation: EntityActor {
    public typealias ActorSystem = TandemSystem
    public typealias Command = ConversationCommand

    public init(actorSystem: TandemSystem) { self.actorSystem = actorSystem }

    // MARK: Starting

    /// Creates the conversation and enqueues its first ticket. An existing conversation is returned unchanged.
    public distributed func create(_ work: NewConversation) async throws -> (view: ConversationView, isNew: Bool) {
        guard case .created(let view, let isNew) = try await send(.create(work)) else {
            throw CallError.unexpectedReply
        }
        return (view, isNew)
    }

    /// Takes a customer's next message in a thread. Replies `created` if the conversation is new, `located` if it is
    /// open or reopens within `window` of its end, and `alreadyEnded` if the thread needs another conversation.
    public distributed func continueThread(
        with work: NewConversation, within window: TimeSpan
    ) async throws -> ConversationReply {
        try await send(.follow(work, within: window))
    }

    /// Adds an interaction in a second medium. `previous` is the last added one, which the caller has seen ended.
    public distributed func addInteraction(
        _ added: ConversationID, in media: MediaType, queue: QueueID, after previous: ConversationID?,
        by agent: AgentID?
    ) async throws -> ConversationReply {
        try await send(.add(added, media, queue, after: previous, by: agent))
    }

    /// Links an anonymous conversation or confirms its link. Returns the result, or nil if there is no such
    /// conversation.
    public distributed func identify(as customer: CustomerID) async throws -> ConversationView? {
        guard case .view(let view) = try await send(.identify(customer)) else { return nil }
        return view
    }

    /// Exempts the conversation from retention, or ends that. Returns false if there is no such conversation.
    public distributed func setProtection(_ isProtected: Bool) async throws -> Bool {
        try await send(.protect(isProtected)) == .done
    }

    /// Keeps the conversation for a policy, or ends that. Returns false if there is no such conversation.
    public distributed func setRetention(_ isRetained: Bool) async throws -> Bool {
        try await send(.retain(isRetained)) == .done
    }

    /// Lets these customers' legal holds cover the conversation after its link or its addresses have changed.
    distributed func hold(for customers: [CustomerID]) async throws {
        _ = try await send(.holdFor(customers))
    }

    /// Links the conversation, or changes the basis of its link. Returns nil if there is no such conversation.
    public distributed func link(to customer: CustomerID, by basis: IdentityBasis) async throws -> ConversationView? {
        guard case .view(let view) = try await send(.link(customer, basis)) else { return nil }
        return view
    }

    /// Gives an anonymous conversation an unverified link. Returns the result, or nil if there is no such conversation.
    public distributed func claim(toBe customer: CustomerID) async throws -> ConversationView? {
        guard case .view(let view) = try await send(.claim(customer)) else { return nil }
        return view
    }

    /// Undoes the link to a customer and drops the named identifiers. Returns nil if there is no such conversation.
    public distributed func unlink(
        from customer: CustomerID, dropping names: [String]
    ) async throws -> ConversationView? {
        guard case .view(let view) = try await send(.unlink(customer, dropping: names)) else { return nil }
        return view
    }

    /// Renews the lease, posts a message, transfers to a queue or ends the conversation, as the holder of its lease.
    /// Replies `leaseLost` unless `claim` names the active lease.
    public distributed func useLease(_ claim: LeaseClaim, to action: LeaseAction) async throws -> ConversationReply {
        try await send(.useLease(claim, action))
    }

    // MARK: Routing

    /// Changes the queue, priority, skills or other routing data while no agent is connected.
    public distributed func change(_ change: ConversationChange) async throws -> ConversationReply {
        try await send(.change(change))
    }

    /// Transfers the connected contact to a queue or an agent.
    public distributed func transfer(_ transfer: Transfer) async throws -> ConversationReply {
        try await send(.transfer(transfer))
    }

    /// Transfers the call to an external number, which ends the conversation.
    public distributed func transferOut(to number: String, by agent: AgentID?) async throws -> ConversationReply {
        try await send(.transferOut(number, by: agent))
    }

    /// Reports that the agent accepted but the customer could not be connected.
    public distributed func reportConnectFailure(by agent: AgentID?) async throws -> ConversationReply {
        try await send(.connectFailed(by: agent))
    }

    /// Turns a waiting contact into a callback, and adds `boost` to its priority.
    public distributed func convert(to callback: Callback, boost: Int32) async throws -> ConversationReply {
        try await send(.callBack(callback, boost: boost))
    }

    /// Reports the outcome of dialling a callback. The queue's `rules` decide whether it is retried.
    public distributed func reportDial(
        _ outcome: DialOutcome, rules: CallbackRules, by agent: AgentID?
    ) async throws -> ConversationReply {
        try await send(.dialled(outcome, rules, by: agent))
    }

    // MARK: Handling

    /// Checks the caller's right and performs the request in one decision, or replies `undecided`.
    public distributed func perform(
        _ request: CheckedRequest, with right: CallerRight
    ) async throws -> ConversationReply {
        try await send(.checked(request, right))
    }

    /// Holds, resumes, parks or unparks the connected contact.
    public distributed func handle(_ change: HandlingChange, by agent: AgentID?) async throws -> ConversationReply {
        try await send(.handle(change, by: agent))
    }

    /// Puts the customer on hold and starts a consult with an agent or a queue.
    public distributed func consult(_ target: Transfer) async throws -> ConversationReply {
        try await send(.consult(target))
    }

    /// Completes, cancels or swaps the consult.
    public distributed func changeConsult(_ change: ConsultChange, by agent: AgentID?) async throws -> ConversationReply
    {
        try await send(.changeConsult(change, by: agent))
    }

    /// Adds a conference participant or a listening supervisor.
    public distributed func join(_ participation: Participation, by agent: AgentID?) async throws -> ConversationReply {
        try await send(.join(participation, by: agent))
    }

    /// Removes a participant. The owner can leave only if another participant can take over.
    public distributed func leave(_ segment: SegmentID, by agent: AgentID?) async throws -> ConversationReply {
        try await send(.leave(segment, by: agent))
    }

    /// Appends a message to the transcript. Replies `posted` with the message's number.
    public distributed func post(_ message: MessageContent) async throws -> ConversationReply {
        try await send(.post(message))
    }

    /// Appends a message only while `ticket` is the latest and no agent is connected, or also after the end.
    public distributed func post(
        _ message: MessageContent, under ticket: UInt32?, afterEnd: Bool
    ) async throws -> ConversationReply {
        try await send(.postIf(message, ticket: ticket, afterEnd: afterEnd))
    }

    /// Records a delivery report, also after the end. Replies `delivery`, or `unknown` if there is no such message.
    public distributed func reportDelivery(_ report: DeliveryReport) async throws -> ConversationReply {
        try await send(.reportDelivery(report))
    }

    /// Stores a supervisor's reason under the name that the audit uses. Returns false if the conversation does not
    /// exist or has ``ProtocolLimits/reasons`` reasons.
    public distributed func storeReason(_ text: String, named name: String) async throws -> Bool {
        try await send(.giveReason(Attribute(name, text))) == .done
    }

    /// Snoozes, wakes or reopens the conversation.
    public distributed func followUp(_ action: FollowUpAction, by agent: AgentID?) async throws -> ConversationReply {
        try await send(.followUp(action, by: agent))
    }

    // MARK: Ending

    /// Ends the conversation. The view shows the end once the queue has withdrawn the ticket.
    public distributed func end(by agent: AgentID?) async throws -> ConversationReply {
        try await send(.end(by: agent))
    }

    /// Ends a work item with the given reason.
    public distributed func finish(as reason: EndReason, by agent: AgentID?) async throws -> ConversationReply {
        try await send(.finish(reason, by: agent))
    }

    /// Ends the conversation because the customer stopped waiting.
    public distributed func abandon() async throws -> ConversationReply {
        try await send(.abandon)
    }

    /// Requests after-contact work for an open segment.
    public distributed func requestWrapUp(_ segment: SegmentID, by agent: AgentID?) async throws -> ConversationReply {
        try await send(.requestWrapUp(segment, by: agent))
    }

    /// Sets the wrap-up code of an ended segment. The caller checks that the segment's queue allows the code.
    public distributed func wrapUp(
        _ segment: SegmentID, code: String, notes: String, by agent: AgentID?
    ) async throws -> ConversationReply {
        try await send(.wrapUp(segment, code: code, notes: notes, by: agent))
    }

    // MARK: Queries and idempotency

    /// Returns the conversation, or nil if it does not exist.
    public distributed func view() async throws -> ConversationView? {
        guard case .view(let view) = try await send(.view) else { return nil }
        return view
    }

    /// Returns the current ticket and its queue, or nil if the conversation does not exist. A retry with the same
    /// idempotency key returns the same ticket.
    public distributed func locate() async throws -> (ticket: Ticket, queue: QueueID)? {
        guard case .located(let ticket, let queue) = try await send(.locate) else { return nil }
        return (ticket, queue)
    }

    /// Binds the call's idempotency key to its body hash in this shard. The conversation need not exist.
    public distributed func claimKey() async throws {
        _ = try await send(.claimKey)
    }

    /// Caches, under the call's idempotency key, which added interaction the request addresses. Replies `referred`,
    /// or with the reply that is already cached for the key.
    public distributed func refer(to interaction: ConversationID?) async throws -> ConversationReply {
        try await send(.refer(interaction))
    }

    // MARK: Erasure and backups

    /// Erases personal data, if the conversation has ended and belongs to `customer` (nil: to no customer).
    distributed func erase(ownedBy customer: CustomerID?) async throws {
        _ = try await send(.erase(customer))
    }

    /// Performs a step of a redaction. Replies with the view, `unknown` or `crowded`.
    distributed func redact(_ step: RedactionCommand) async throws -> ConversationReply {
        try await send(.redact(step))
    }

    /// Returns the encoded state, or nil if the conversation does not exist.
    distributed func exportState() async throws -> [UInt8]? {
        guard case .copy(let state) = try await send(.copy) else { return nil }
        return state
    }

    /// Restores an exported state. Replies `created`, and changes nothing, if the conversation exists.
    distributed func restore(_ state: [UInt8]) async throws -> ConversationReply {
        try await send(.restore(state))
    }

    /// Restores archived messages from a backup.
    distributed func restoreMessages(_ messages: [Archived]) async throws -> ConversationReply {
        try await send(.putAside(messages))
    }
}

extension TandemSystem {
    /// Returns the conversation with this id, whichever node leads its shard.
    public func conversation(_ id: ConversationID) -> Conversation {
        // Nodes of format 23 do not know the work item kind. The conversation with such an id replies `unknown`.
        activate(id.isTypedWorkItem && node.format < .v24 ? id.entity.subject : id.entity)
    }
}
