public import Cluster
internal import Primitives
public import Routing

/// Creates and changes customers. It reserves new identifiers first, so that no contact creates a second customer.
///
/// People can share an address, a number or a handle. An external id names one person, so no second customer gets it.
/// Identifiers that a customer already has are not checked, which keeps stored duplicates editable.
public struct CustomerWriter: Sendable {
    /// The reason why nothing has changed.
    public enum Refusal: Error {
        /// Another customer has the external id.
        case taken(CustomerIdentifier, by: CustomerView)
        /// Another write that involves the external id has not finished, or a reservation got no reply.
        case unavailable(CustomerIdentifier)
        /// A legal hold covers the customer, and with it everything that has the identifier.
        case carriesHold(CustomerIdentifier)
        /// Too many customers have the identifier.
        case crowded(CustomerIdentifier)
    }

    /// The time for all reservations together. It leaves the write time to commit before the first one runs out.
    private static let reservingTime = IdentifierState.reservationTime + .seconds(-7)

    private let id: CustomerID
    private let system: TandemSystem

    public init(_ id: CustomerID, _ system: TandemSystem) {
        self.id = id
        self.system = system
    }

    /// Creates the customer. A repetition returns it unchanged.
    /// - Parameter context: that of the write itself, with the request's idempotency key.
    public func create(
        _ profile: CustomerProfile, identifiers: [CustomerIdentifier], in context: CallContext
    ) async throws -> CustomerView {
        let isRepetition = try await identifiers.isEmpty ? false : system.customer(id).view()?.revision ?? 0 > 0
        let reply = try await write(adding: isRepetition ? [] : identifiers) {
            try await CallContext.$current.withValue(context) {
                .view(try await system.customer(id).create(profile, identifiers: identifiers))
            }
        }
        guard case .view(let view) = reply else { throw CallError.unexpectedReply }
        return view
    }

    /// Replaces the profile and the identifiers. Replies `view`, or `changedMeanwhile` if `before` is not current.
    public func change(
        _ before: CustomerView, to profile: CustomerProfile, identifiers: [CustomerIdentifier]
    ) async throws -> CustomerReply {
        try await requireRemovable(from: before.identifiers, keeping: identifiers)
        return try await write(adding: identifiers.filter { !before.identifiers.contains($0) }) {
            try await system.customer(id).update(profile, identifiers: identifiers, ifRevision: before.revision)
        }
    }

    /// Throws the refusal that a write of these identifiers would get now, and changes nothing.
    public func check(_ identifiers: [CustomerIdentifier], replacing old: [CustomerIdentifier]) async throws {
        try await requireRemovable(from: old, keeping: identifiers)
        _ = try await exclusiveIdentifiers(among: identifiers.filter { !old.contains($0) })
    }

    private func requireRemovable(from old: [CustomerIdentifier], keeping new: [CustomerIdentifier]) async throws {
        let removed = old.first { !([$0] + $0.otherSpellings).contains(where: new.contains) }
        if let removed, try await HoldCoverage(system).forbidsRemovingIdentifiers(of: id) {
            throw Refusal.carriesHold(removed)
        }
    }

    private func write(
        adding added: [CustomerIdentifier], _ commit: () async throws -> CustomerReply
    ) async throws -> CustomerReply {
        // Contacts follow a reservation at once, so these reads find the likely failures before the first one is made.
        let exclusive = try await exclusiveIdentifiers(among: added)
        guard system.node.format >= .v26 else { return try await awaitIndex(of: added, after: commit()) }
        let deadline = system.node.world.clock.now + Self.reservingTime
        var reserved: [CustomerIdentifier] = []
        let reply: CustomerReply
        do {
            // With one order for all writers, one of two that want the same external ids gets them all.
            for identifier in exclusive + added.filter({ !exclusive.contains($0) }) {
                try await reserve(identifier, isExclusive: exclusive.contains(identifier))
                reserved.append(identifier)
                guard system.node.world.clock.now < deadline else { throw Refusal.unavailable(identifier) }
            }
            reply = try await commit()
        } catch {
            if case CallError.outcomeUnknown = error { throw error }
            await cancel(reserved)
            throw error
        }
        if case .view = reply { return reply }
        await cancel(reserved)
        return reply
    }

    /// Returns the external ids that no other record may get at the same time.
    /// - Throws: ``Refusal/taken(_:by:)`` if another customer has one, or ``Refusal/crowded(_:)``.
    private func exclusiveIdentifiers(among added: [CustomerIdentifier]) async throws -> [CustomerIdentifier] {
        var exclusive: [CustomerIdentifier] = []
        for identifier in added.sorted() {
            let holders = try await system.identifier(identifier).holders()
            if holders.count >= IdentifierState.lookUpLimit,
                try await system.identifier(identifier).mentions().holders.count >= IdentifierState.sharerLimit
            {
                throw Refusal.crowded(identifier)
            }
            if identifier.kind == .externalID, try await isFree(identifier, holders) { exclusive.append(identifier) }
        }
        return exclusive
    }

    /// Returns false if a record that is merged with this customer has the external id.
    /// - Throws: ``Refusal/taken(_:by:)`` if only other customers have it.
    @discardableResult
    private func isFree(_ identifier: CustomerIdentifier, _ holders: [CustomerID]) async throws -> Bool {
        var other: CustomerView?
        for holder in holders where holder != id {
            // A holder without the identifier is about to get it or to lose it.
            guard let group = try await CustomerGroup(of: holder, system),
                let view = group.members.first(where: { $0.identifiers.contains(identifier) })
            else { continue }
            if group.members.contains(where: { $0.id == id }) { return false }
            other = other ?? view
        }
        if let other { throw Refusal.taken(identifier, by: other) }
        return true
    }

    private func reserve(_ identifier: CustomerIdentifier, isExclusive: Bool) async throws {
        for pause in UseCaseContext.pollPauses {
            let holders: [CustomerID]
            do {
                holders = try await system.identifier(identifier).reserve(for: id, isExclusive: isExclusive)
            } catch CallError.outcomeUnknown { break }
            if !isExclusive || holders.contains(id) { return }
            if try await system.customer(id).view()?.identifiers.contains(identifier) == true { return }
            try await isFree(identifier, holders)
            try await system.sleep(for: pause)
        }
        throw Refusal.unavailable(identifier)
    }

    /// A reservation that this cannot reach runs out by itself.
    private func cancel(_ reserved: [CustomerIdentifier]) async {
        for identifier in reserved { try? await system.identifier(identifier).cancelReservation(of: id) }
    }

    /// Format 25 has no reservations, so the identifiers learn of a write only from the customer's message.
    private func awaitIndex(of added: [CustomerIdentifier], after reply: CustomerReply) async -> CustomerReply {
        guard case .view = reply else { return reply }
        var pauses = UseCaseContext.pollPauses[...]
        for identifier in added {
            while let holders = try? await system.identifier(identifier).holders(), !holders.contains(id),
                holders.count < IdentifierState.lookUpLimit, let pause = pauses.popFirst()
            {
                try? await system.sleep(for: pause)
            }
        }
        return reply
    }
}
