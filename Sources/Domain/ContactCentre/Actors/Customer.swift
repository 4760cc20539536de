public import Cluster
public import Distributed
internal import Primitives
public import Routing

/// A customer: owns a profile, identifiers and a journey.
///
/// ``CustomerState`` has the rules.
public distributed actor Customer: EntityActor {
    public typealias ActorSystem = TandemSystem
    public typealias Command = CustomerCommand

    public init(actorSystem: TandemSystem) { self.actorSystem = actorSystem }

    // MARK: Profile

    /// Returns the customer without the customers merged into it, or nil if it does not exist.
    public distributed func view() async throws -> CustomerView? {
        guard case .view(let view) = try await send(.view) else { return nil }
        return view
    }

    /// Creates the customer. One that has been written before is returned unchanged.
    public distributed func create(
        _ profile: CustomerProfile, identifiers: [CustomerIdentifier]
    ) async throws -> CustomerView {
        guard case .view(let view) = try await send(.create(profile, identifiers)) else {
            throw CallError.unexpectedReply
        }
        return view
    }

    /// Replaces the profile and identifiers. Replies `view`, or `changedMeanwhile` if `revision` is not current.
    public distributed func update(
        _ profile: CustomerProfile, identifiers: [CustomerIdentifier], ifRevision revision: UInt64
    ) async throws -> CustomerReply {
        try await send(.change(revision: revision, profile, identifiers))
    }

    /// Adds an identifier that has resolved to this customer, and creates the customer if necessary.
    public distributed func adopt(_ identifier: CustomerIdentifier) async throws {
        _ = try await send(.met(identifier))
    }

    /// Merges another customer into this one. Replies `view`, or refuses with `isMerged`, `crowded` or `unknown`.
    public distributed func merge(_ other: CustomerID) async throws -> CustomerReply {
        try await send(.merge(other))
    }

    /// Undoes a merge. Replies `view` on success.
    public distributed func unmerge(_ other: CustomerID) async throws -> CustomerReply {
        try await send(.unmerge(other))
    }

    // MARK: Journey

    /// Appends an external event, which ``KeyStore`` has sealed. Returns false if the customer does not exist.
    public distributed func add(_ event: JourneyEvent) async throws -> Bool {
        try await send(.add(event)) == .done
    }

    /// Appends the events of a contact, as a conversation does.
    public distributed func recordContact(_ events: [JourneyEvent], step: ContactStep?) async throws {
        _ = try await send(.tell(events, step))
    }

    // MARK: Erasure and backups

    /// Erases the state and releases the identifiers. ``ErasureDriver`` also erases conversations, keys and files.
    public distributed func erase() async throws {
        _ = try await send(.erase)
    }

    /// Returns the encoded state, or nil if the customer does not exist.
    distributed func exportState() async throws -> [UInt8]? {
        guard case .copy(let state) = try await send(.copy) else { return nil }
        return state
    }

    /// Restores an exported state. Replies `done`, or `view` without a change if the customer exists.
    distributed func restore(_ state: [UInt8]) async throws -> CustomerReply {
        try await send(.restore(state))
    }

    /// Restores archived events from a backup. Returns false if the customer does not exist or they are invalid.
    distributed func restoreJourney(_ events: [Archived]) async throws -> Bool {
        try await send(.putAside(events)) == .done
    }
}

extension TandemSystem {
    /// Returns the customer with this id, whichever node leads its shard.
    public func customer(_ id: CustomerID) -> Customer { activate(id.entity) }
}
