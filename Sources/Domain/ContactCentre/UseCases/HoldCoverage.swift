public import Cluster
internal import Primitives
public import Routing

/// Decides whether a legal hold covers one customer or one conversation. ``LegalHolds`` lists all that are covered.
///
/// A hold covers the records that are merged with its customer, and those that share an identifier with one of them,
/// unless they were declared different people. It does not spread further from those. It also covers the conversations
/// of all these records, the anonymous ones with their identifiers, and the tasks of any such conversation. A covered
/// conversation stays covered when its link changes.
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
        /// A hold covered it when its link or its addresses changed.
        case earlierLink
    }

    let system: TandemSystem

    public init(_ system: TandemSystem) { self.system = system }

    /// Returns the other customers who have one of the group's identifiers, in any spelling. Unless the group has a
    /// hold, these are only each identifier's first holders and those with a hold.
    public func sharers(of group: CustomerGroup) async throws -> [Sharer] {
        var seen = Set(group.members.map(\.id))
        var found: [Sharer] = []
        for identifier in group.whole.identifiers {
            for other in try await holders(of: identifier, except: seen, wantsAll: group.legalHold != nil) {
                seen.formUnion(other.members.map(\.id))
                found.append(Sharer(group: other, identifier: identifier, isDifferent: group.isDifferent(from: other)))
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
        var query = IndexQuery()
        query.require(anyOf: [.workItem, .relinkedUnderHold])
        query.require(anyOf: ids.map(IndexTerm.customer))
        let linked = try await ConversationDirectory(system: system).allIDs(matching: query)
        for id in anonymous.sorted() + linked where try await cause(for: id) != nil { return id }
        return nil
    }

    /// Returns the records that the hold of this group covers.
    func records(coveredBy group: CustomerGroup) async throws -> [CustomerView] {
        try await group.members + sharers(of: group).filter { !$0.isDifferent }.flatMap(\.group.members)
    }

    /// Returns the records whose holds cover the group.
    func holds(covering group: CustomerGroup) async throws -> [CustomerID] {
        let groups = try await [group] + sharers(of: group).filter { !$0.isDifferent }.map(\.group)
        return groups.flatMap(\.members).filter { $0.profile.legalHold != nil }.map(\.id)
    }

    /// Returns the records whose holds cover an anonymous conversation through the identifiers that it carries.
    func holds(coveringAddressesOf conversation: ConversationState) async throws -> [CustomerID] {
        var found: [CustomerID] = []
        for identifier in conversation.mentioned.sorted() {
            guard try await isCrowded(identifier) else {
                for group in try await holders(of: identifier) { found += try await holds(covering: group) }
                continue
            }
            // Starting from the holds takes fewer reads than starting from all holders.
            let spellings = [identifier] + identifier.otherSpellings
            for id in try await LegalHolds.placed(system) {
                guard let group = try await group(of: id) else { continue }
                let covered = try await records(coveredBy: group).flatMap(\.identifiers)
                if covered.contains(where: spellings.contains) { found.append(id) }
            }
        }
        return found
    }

    /// Whether the identifier can have more holders than a look-up returns.
    private func isCrowded(_ identifier: CustomerIdentifier) async throws -> Bool {
        for spelling in [identifier] + identifier.otherSpellings
        where try await firstHolders(of: spelling).count >= IdentifierState.lookUpLimit {
            return true
        }
        return false
    }

    private func cause(for id: CustomerID) async throws -> Cause? {
        guard let group = try await group(of: id) else { return nil }
        if group.legalHold != nil { return .customer }
        return try await sharers(of: group).contains { $0.extendedHold != nil } ? .sharedIdentifier : nil
    }

    private func cause(for conversation: ConversationState) async throws -> Cause? {
        guard let work = conversation.work else { return nil }
        if let customer = work.identification.customer, let cause = try await cause(for: customer) { return cause }
        if try await !holds(coveringAddressesOf: conversation).isEmpty { return .address }
        for customer in work.heldFor where try await isHeld(customer) { return .earlierLink }
        return nil
    }

    private func holders(
        of identifier: CustomerIdentifier, except known: Set<CustomerID> = [], wantsAll: Bool = false
    ) async throws -> [CustomerGroup] {
        var seen = known
        var groups: [CustomerGroup] = []
        for spelling in [identifier] + identifier.otherSpellings {
            var ids = try await firstHolders(of: spelling)
            if ids.count >= IdentifierState.lookUpLimit {
                if wantsAll { ids = try await system.identifier(spelling).mentions().holders }
                ids += try await LegalHolds.placed(system)
            }
            for id in ids where !seen.contains(id) {
                guard let group = try await group(of: id), group.whole.identifiers.contains(spelling) else { continue }
                seen.formUnion(group.members.map(\.id))
                groups.append(group)
            }
        }
        return groups
    }

    private func firstHolders(of spelling: CustomerIdentifier) async throws -> [CustomerID] {
        try await system.reading(spelling.entity) { try await system.identifier(spelling).holders() }
    }

    func group(of id: CustomerID) async throws -> CustomerGroup? {
        try await system.reading(id.entity) { try await CustomerGroup(of: id, system) }
    }
}

extension CustomerGroup {
    /// Whether a member of either group was declared different from one of the other.
    func isDifferent(from other: CustomerGroup) -> Bool { declares(other) || other.declares(self) }

    private func declares(_ other: CustomerGroup) -> Bool {
        members.flatMap(\.profile.differentFrom).contains { id in other.members.contains { $0.id == id } }
    }
}
