internal import Primitives

/// Erases a conversation, and lets an erasure find it through its identifiers (decision 0028).
extension ConversationTurn {
    mutating func protect(_ isProtected: Bool) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        if work.isProtected != isProtected, !state.isErased { log(.protectionSet(isProtected)) }
        return .done
    }

    mutating func retain(_ isRetained: Bool) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        if work.isRetained != isRetained, !state.isErased { log(.retentionSet(isRetained)) }
        return .done
    }

    mutating func hold(for customers: [CustomerID]) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        let all = work.heldFor + customers.filter { !work.heldFor.contains($0) }
        if all != work.heldFor, !state.isErased { log(.heldForSet(all.suffix(NewConversation.heldForLimit))) }
        return .done
    }

    /// - Parameter customer: the customer that it must belong to, or nil if it must be anonymous.
    /// - Returns: its view if it is still open, in which case nothing is erased.
    mutating func erase(of customer: CustomerID?) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        guard work.identification.customer == customer, !state.isErased else { return .done }
        guard state.canErase else { return take(.view) }
        if let thread = work.thread { outgoing.append(.logged(ThreadCommand.letGo(state.id), to: thread.key)) }
        log(.erased)
        if context.format >= .v25 { log(.erasureDated) }
        if context.format >= .v24 {
            let owner = context.format >= .v25 ? customer : nil
            notice("conversation.erased", owner.map { [.init("erasedCustomer", .text($0.key))] } ?? [])
            let report = ErasureCommand.conversationErased(state.id, division: work.division)
            outgoing.append(.logged(report, to: ErasureState.id.key))
        }
        return .done
    }

    /// Registers an anonymous conversation with the identifiers that it carries, because no journey leads to it.
    /// Removes these mentions when they no longer apply.
    mutating func updateMentions(since before: ConversationState) {
        guard events.contains(where: \.concernsCustomer) else { return }
        let now = state.mentioned
        for identifier in now.symmetricDifference(before.mentioned).sorted() {
            let command = IdentifierCommand.mention(state.id, stands: now.contains(identifier))
            outgoing.append(.logged(command, to: identifier.description))
        }
    }

    /// Registers the conversation again with the identifiers of a shard that lost its log.
    mutating func resendMentions(on shard: ShardID) {
        for identifier in state.mentioned.sorted() where identifier.entity.shard(of: context.shardCount) == shard {
            outgoing.append(.logged(IdentifierCommand.mention(state.id, stands: true), to: identifier.description))
        }
    }
}

extension ConversationState {
    /// Whether it has ended and has no participants. A participant's ticket names the customer in its queue, and can be
    /// withdrawn after the end.
    public var canErase: Bool { ended != nil && participants.isEmpty }

    /// The addresses and numbers that an anonymous conversation carries. Empty once it is linked to a customer.
    public var mentioned: Set<CustomerIdentifier> { work?.identification.customer == nil ? carried : [] }

    /// The addresses and numbers that it carries, whether or not it is linked.
    public var carried: Set<CustomerIdentifier> {
        guard let work else { return [] }
        let given = work.customer.map { attribute in
            CustomerIdentifier.Kind(rawValue: attribute.name).flatMap { CustomerIdentifier($0, attribute.value) }
        }
        return Set((given + [work.callback.flatMap { CustomerIdentifier(.phone, $0.number) }]).compactMap(\.self))
    }
}

extension ConversationEvent {
    fileprivate var concernsCustomer: Bool {
        switch self {
        case .created, .reopened, .restored, .callbackAgreed, .identified, .unlinked, .erased: true
        default: false
        }
    }
}
