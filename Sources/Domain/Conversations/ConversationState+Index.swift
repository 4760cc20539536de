public import Primitives

/// The terms by which conversations and work items are listed.
extension IndexTerm {
    /// Open, and no agent is connected.
    public static let unowned = IndexTerm("unowned")
    public static let workItem = IndexTerm("work item")
    /// Open, and started under a lease, which may have been released since.
    public static let startedLeased = IndexTerm("started leased")
    /// Open without a ticket: snoozed, or a work item in a bin or paused.
    public static let shelved = IndexTerm("shelved")
    public static let snoozed = IndexTerm("snoozed")
    /// Open, with a callback.
    public static let openCallback = IndexTerm("open callback")
    /// Exempt from retention.
    public static let protected = IndexTerm("protected")
    /// Kept by a policy.
    public static let retained = IndexTerm("retained")
    public static let redacted = IndexTerm("redacted")
    /// It has at least one term ``heldFor(_:)``.
    public static let relinkedUnderHold = IndexTerm("relinked under a hold")

    public static func queue(_ id: QueueID) -> IndexTerm { IndexTerm("queue", id.key) }
    public static func division(_ name: String) -> IndexTerm { IndexTerm("division", name) }
    public static func customer(_ id: CustomerID) -> IndexTerm { IndexTerm("customer", id.key) }
    public static func heldFor(_ id: CustomerID) -> IndexTerm { IndexTerm("held for", id.key) }
    /// Anonymous with this identifier, which itself lists only its newest mentions.
    public static func mention(_ identifier: CustomerIdentifier) -> IndexTerm {
        IndexTerm("mention", identifier.description)
    }
    public static func externalID(_ id: String) -> IndexTerm { IndexTerm("external id", id) }
    /// The agent has a segment, started the conversation or has it snoozed. Offers of the live ticket are known only to
    /// its queue.
    public static func agent(_ id: AgentID) -> IndexTerm { IndexTerm("agent", id.key) }
}

extension ConversationState {
    public var lifetime: Lifetime? {
        guard let ended, participants.isEmpty else { return nil }
        return Lifetime(created: created, ended: ended, dependencies: mentioned.sorted().map(\.entity))
    }

    public var indexTerms: [IndexTerm] { conversationTerms + (listing(with: nil)?.terms ?? []) }
    public var sortValues: [Int64] { listing(with: nil)?.sortValues ?? [] }
    /// Only a customer's history lists conversations by age.
    public var listedCreation: Instant? { work?.identification.customer == nil ? nil : created }

    /// Nil unless it is a work item.
    package func listing(with item: WorkItemRecord?) -> WorkItemListing? {
        guard work?.media == .workitem, let work else { return nil }
        return WorkItemListing(ConversationView(self, work: work), item)
    }

    package var conversationTerms: [IndexTerm] {
        guard let work else { return [] }
        var terms: [IndexTerm] = [isOpen ? .open : .ended, .queue(work.queue), .division(work.division)]
        if isOpen, owner == nil { terms.append(.unowned) }
        if isOpen, work.callback != nil { terms.append(.openCallback) }
        if isOpen, work.lease != nil { terms.append(.startedLeased) }
        if isOpen, isShelved { terms.append(.shelved) }
        if work.snooze != nil { terms.append(.snoozed) }
        if transcript?.redactions.isEmpty == false { terms.append(.redacted) }
        if work.isProtected { terms.append(.protected) }
        if work.isRetained { terms.append(.retained) }
        if let customer = work.identification.customer { terms.append(.customer(customer)) }
        if !work.heldFor.isEmpty { terms += [.relinkedUnderHold] + work.heldFor.map(IndexTerm.heldFor) }
        terms += mentioned.sorted().map(IndexTerm.mention)
        if let name = work.externalID { terms.append(.externalID(name)) }
        let agents = segments.map(\.agent) + [owner?.agent, work.outboundBy, work.snooze?.agent].compactMap(\.self)
        return terms + agents.map(IndexTerm.agent)
    }
}
