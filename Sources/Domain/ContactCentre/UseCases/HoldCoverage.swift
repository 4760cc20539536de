public import Cluster
internal import Primitives
public import Routing

/// Decides whether a legal hold covers one customer or one conversation. ``LegalHolds`` lists all that are covered.
///
/// A hold covers the records that are merged with its customer, and those that share an identifier with one of them,
/// unless they were declared different people. It does not spread further from those. It also covers the conversations
/// of all these records, the anonymous ones with their identifiers, and the tasks of any such conversation.
public struct HoldCoverage: Sendable {
    /// Another customer who has one of a group's identifiers.
    public struct Sharer: Sendable {
        public let group: CustomerGroup
        /// The first identifier that both have.
        public let identifier: CustomerIdentifier
        public let isDifferent: Bool

        /// This customer's hold, if it extends to the one that it shares the identifier with.
        public var extendedHold: LegalHold? { isDifferent ? nil : group.legalHold }
    }

    /// The way in which a hold reaches a conversation.
    public enum Cause: String, Sendable, CaseIterable {
        /// Its customer has a hold.
        case customer
        /// Its customer shares an identifier with one who has a hold.
        case sharedIdentifier
        /// It is anonymous, and carries a held customer's identifier.
        case address
        /// It is a task of a held conversation.
        case source
    }

    private let system: TandemSystem

    public init(_ system: TandemSystem) { self.system = system }

    /// Returns the other customers who have one of the group's identifiers, in any spelling.
    /// - Parameter identifiers: those to look up, if not all.
    public func sharers(
        of group: CustomerGroup, through identifiers: [CustomerIdentifier]? = nil
    ) async throws -> [Sharer] {
        var seen = Set(group.members.map(\.id))
        var found: [Sharer] = []
        for identifier in identifiers ?? group.whole.identifiers {
            for other in try await holders(of: identifier, except: seen) {
                seen.formUnion(other.members.map(\.id))
                let isDifferent = group.declares(other) || other.declares(group)
                found.append(Sharer(group: other, identifier: identifier, isDifferent: isDifferent))
            }
        }
        return found
    }

    public func isHeld(_ id: CustomerID) async throws -> Bool { try await cause(for: id) != nil }

    /// Returns nil if no hold covers the conversation or work item, or if it does not exist.
    public func cause(for id: ConversationID) async throws -> Cause? {
        var visited: Set<ConversationID> = []
        var next: ConversationID? = id
        while let current = next, visited.insert(current).inserted {
            guard let copy = try await system.reading(current.entity, { try await system.copy(of: current) }) else {
                break
            }
            if let cause = try await cause(for: copy.state) { return current == id ? cause : .source }
            guard current.isTypedWorkItem else { break }
            next = try await system.workItem(current).view()?.item.details.conversation
        }
        return nil
    }

    /// Returns a held conversation or work item that the erasure of a group without a hold would reach.
    public func heldConversation(erasedWith group: CustomerGroup) async throws -> ConversationID? {
        guard try await !LegalHolds.placed(system).isEmpty else { return nil }
        let ids = group.members.map(\.id)
        let anonymous = try await system.conversations(mentioning: group.whole.identifiers, heldBy: ids)
        var query = IndexQuery(.workItem)
        query.require(anyOf: ids.map(IndexTerm.customer))
        let items = try await ConversationDirectory(system: system).allIDs(matching: query)
        for id in anonymous.sorted() + items where try await cause(for: id) != nil { return id }
        return nil
    }

    private func cause(for id: CustomerID) async throws -> Cause? {
        guard let group = try await group(of: id) else { return nil }
        if group.legalHold != nil { return .customer }
        return try await sharers(of: group).contains { $0.extendedHold != nil } ? .sharedIdentifier : nil
    }

    private func cause(for conversation: ConversationState) async throws -> Cause? {
        if let customer = conversation.work?.identification.customer { return try await cause(for: customer) }
        for identifier in conversation.mentioned.sorted() {
            for holder in try await holders(of: identifier) where try await isHeld(holder.primary.id) {
                return .address
            }
        }
        return nil
    }

    private func holders(
        of identifier: CustomerIdentifier, except known: Set<CustomerID> = []
    ) async throws -> [CustomerGroup] {
        var seen = known
        var groups: [CustomerGroup] = []
        for spelling in [identifier] + identifier.otherSpellings {
            var ids = try await system.reading(spelling.entity) { try await system.identifier(spelling).holders() }
            // A full index leaves out later holders, and one of them may have a hold.
            if ids.count >= IdentifierState.holderLimit { ids += try await LegalHolds.placed(system) }
            for id in ids where !seen.contains(id) {
                guard let group = try await group(of: id), group.whole.identifiers.contains(spelling) else { continue }
                seen.formUnion(group.members.map(\.id))
                groups.append(group)
            }
        }
        return groups
    }

    private func group(of id: CustomerID) async throws -> CustomerGroup? {
        try await system.reading(id.entity) { try await CustomerGroup(of: id, system) }
    }
}

extension CustomerGroup {
    /// Whether one of the members was declared different from one of the other group.
    fileprivate func declares(_ other: CustomerGroup) -> Bool {
        members.flatMap(\.profile.differentFrom).contains { id in other.members.contains { $0.id == id } }
    }
}
