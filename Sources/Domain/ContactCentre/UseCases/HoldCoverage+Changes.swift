internal import Cluster
internal import Primitives
public import Routing

/// Keeps changes of conversations and customers from taking anything out of a hold. Only its release, or the
/// declaration that two customers are different people, does that.
extension HoldCoverage {
    /// Stores the holds that cover a conversation in it. Call this before its link or its addresses change.
    /// - Parameter customer: the one that it is about to be linked to, whose own hold needs no note.
    /// - Throws: ``FormatUnavailable`` if a hold covers it below format 26.
    public func preserve(_ id: ConversationID, linkingTo customer: CustomerID? = nil) async throws {
        var (pending, visited) = ([id], Set<ConversationID>())
        while let current = pending.popLast() {
            guard visited.insert(current).inserted else { continue }
            try await checkingHolds {
                let copy = try await system.reading(current.entity) { try await system.copy(of: current) }
                guard let state = copy?.state else { return }
                // They follow its link.
                pending += state.dependents
                let holds = try await holds(covering: state, except: customer)
                if !holds.isEmpty { try await system.conversation(current).hold(for: holds) }
            }
        }
    }

    /// Whether removing an identifier would end the hold on the records, conversations and other data that have it.
    func forbidsRemovingIdentifiers(of id: CustomerID) async throws -> Bool {
        try await checkingHolds { try await isHeld(id) } ?? false
    }

    /// Whether a hold covers the merged records, and one of the two parts would be left without a hold of its own.
    public func forbidsSeparating(_ id: CustomerID, from primary: CustomerID) async throws -> Bool {
        try await checkingHolds {
            guard id != primary, let group = try await group(of: id), group.primary.id == primary else { return false }
            let placed = group.members.filter { $0.profile.legalHold != nil }.map(\.id)
            if placed.contains(id), placed.count > 1 { return false }
            return try await isHeld(id)
        } ?? false
    }

    /// Whether one of the two would inherit a declaration that ends a hold which extends to it or from it.
    public func forbidsMerging(_ first: CustomerID, with second: CustomerID) async throws -> Bool {
        guard system.node.format >= .v26 else { return false }
        return try await checkingHolds {
            guard let one = try await group(of: first), let other = try await group(of: second) else { return false }
            for (own, joining) in [(one, other), (other, one)] {
                for sharer in try await sharers(of: own) where !sharer.isDifferent {
                    let extendsHold = own.legalHold != nil || sharer.group.legalHold != nil
                    if extendsHold, joining.isDifferent(from: sharer.group) { return true }
                }
            }
            return false
        } ?? false
    }

    private func holds(covering state: ConversationState, except customer: CustomerID?) async throws -> [CustomerID] {
        var found = Set(try await holds(coveringAddressesOf: state))
        if let linked = state.work?.identification.customer, let group = try await group(of: linked) {
            found.formUnion(try await holds(covering: group))
        }
        if !found.isEmpty, let customer, let group = try await group(of: customer) {
            found.subtract(group.members.map(\.id))
        }
        return found.sorted().suffix(NewConversation.heldForLimit)
    }

    /// Returns nil if no hold can exist, or if the check needs an unreadable entity while none does.
    @discardableResult
    private func checkingHolds<Result>(_ check: () async throws -> Result) async throws -> Result? {
        guard system.node.format >= .v24 else { return nil }
        do { return try await check() } catch let error as UnreadableEntity {
            guard try await LegalHolds.placed(system).isEmpty else { throw error }
            return nil
        }
    }
}
