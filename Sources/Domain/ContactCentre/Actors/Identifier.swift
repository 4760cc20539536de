public import Cluster
public import Distributed
internal import Primitives
public import Routing

/// An email address, phone number, handle or external id: the index entry that leads to its customers.
public distributed actor Identifier: EntityActor {
    public typealias ActorSystem = TandemSystem
    public typealias Command = IdentifierCommand

    public init(actorSystem: TandemSystem) { self.actorSystem = actorSystem }

    /// Returns the earliest customers who have the identifier, up to ``IdentifierState/lookUpLimit``.
    public distributed func holders() async throws -> [CustomerID] {
        try await send(.holders).holders
    }

    /// Gives the identifier to `candidate` if no customer has it. Returns the holders after that.
    public distributed func claim(for candidate: CustomerID) async throws -> [CustomerID] {
        try await send(.resolve(candidate)).holders
    }

    /// Makes the customer a holder ahead of its write. The result includes it only on success. Needs format 26.
    distributed func reserve(for customer: CustomerID, isExclusive: Bool) async throws -> [CustomerID] {
        try await send(.reserve(customer, isExclusive: isExclusive)).holders
    }

    /// Undoes a reservation after a write that has not happened.
    distributed func cancelReservation(of customer: CustomerID) async throws {
        _ = try await send(.cancel(customer))
    }

    /// Returns all holders, and the unidentified conversations that carried the identifier.
    distributed func mentions() async throws -> IdentifierReply {
        try await send(.mentions)
    }
}

extension TandemSystem {
    /// Returns the identifier with this id, whichever node leads its shard.
    public func identifier(_ id: CustomerIdentifier) -> Identifier { activate(id.entity) }
}
