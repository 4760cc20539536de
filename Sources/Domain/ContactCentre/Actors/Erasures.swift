public import Cluster
public import Distributed
internal import Primitives
public import Routing

/// The list of erasure requests, which ``ErasureDriver`` works through.
public distributed actor Erasures: EntityActor {
    public typealias ActorSystem = TandemSystem
    public typealias Command = ErasureCommand

    public init(actorSystem: TandemSystem) { self.actorSystem = actorSystem }

    /// Starts an erasure, or returns the pending one for these customers. Returns none if too many are in progress.
    public distributed func request(for customers: [CustomerID], keepsConversations: Bool) async throws -> ErasureReply
    {
        try await send(keepsConversations ? .askKeepingConversations(customers) : .ask(customers))
    }

    /// Returns the erasures that the nodes still work on, and all participants.
    public distributed func pending() async throws -> ErasureReply {
        try await send(.pending)
    }

    /// Returns an erasure with the participants that it waits for.
    public distributed func find(_ number: UInt64) async throws -> ErasureReply {
        try await send(.find(number))
    }

    /// Records how far the nodes are with an erasure.
    public distributed func recordProgress(
        _ number: UInt64, _ stage: Erasure.Stage, openConversations: UInt64
    ) async throws {
        _ = try await send(.note(number, stage, openConversations: openConversations))
    }

    /// Records that a key file exists outside the cluster. Returns all erasures and the last number.
    public distributed func recordKeysRead() async throws -> ErasureReply {
        try await send(.readKeys)
    }

    /// Records that the key file has the keys read at `number`. Returns false if they are not the newest.
    public distributed func recordKeysWritten(at number: UInt64) async throws -> Bool {
        try await send(.wroteKeys(number)).last != nil
    }

    /// Asks the participants to erase a conversation that the cluster no longer has.
    public distributed func reportMissing(_ conversation: ConversationID) async throws {
        _ = try await send(.conversationErased(conversation, division: ""))
    }

    /// Stores a customer's identifiers for the participants. Returns false if too many are stored already.
    public distributed func retain(
        _ identifiers: [CustomerIdentifier], of customer: CustomerID, for number: UInt64
    ) async throws -> Bool {
        try await !send(.retain(number, customer, identifiers)).erasures.isEmpty
    }

    /// Returns all participants and a page of retained identifiers: those of these customers, or of all if none is
    /// named.
    public distributed func retained(of customers: [CustomerID], after cursor: String) async throws -> ErasureReply {
        try await send(.retained(customers, after: cursor))
    }

    /// Records that no disk has the identifiers that were released up to this step.
    public distributed func recordIdentifiersPurged(through step: UInt64) async throws {
        _ = try await send(.identifiersPurged(step))
    }

    /// Makes retention wait for the applications' protections, and outdates a transfer that is in progress.
    public distributed func awaitProtections() async throws {
        _ = try await send(.setProtectionsComplete(false, revision: nil))
    }

    /// Records that the cluster has all protections. Returns false, without a change, if the revision is outdated.
    public distributed func confirmProtections(at revision: UInt64?) async throws -> Bool {
        let current = try await send(.setProtectionsComplete(true, revision: revision)).protectionRevision
        return revision == nil || revision == current
    }

    /// Records that ``HolderBackfill`` has finished.
    distributed func recordHoldersListed() async throws {
        _ = try await send(.holdersListed)
    }

    /// Adds a participant unless its id is taken. Returns the one with this id, or none if there are too many.
    public distributed func register(_ participant: String, owner: String) async throws -> ErasureReply {
        try await send(.register(participant, owner: owner))
    }

    /// Removes a participant, and returns it if it existed.
    public distributed func unregister(_ participant: String) async throws -> ErasureParticipant? {
        try await send(.unregister(participant)).participants.first
    }

    /// Records a confirmation if it comes from the participant's owner. Returns the participant and the erasure.
    public distributed func confirm(_ number: UInt64, participant: String, owner: String) async throws -> ErasureReply {
        try await send(.confirm(number, participant: participant, owner: owner))
    }
}

extension TandemSystem {
    /// The cluster's list of erasure requests.
    public var erasures: Erasures { activate(ErasureState.id) }
}
