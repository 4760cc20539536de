public import Cluster
public import Distributed
internal import Primitives
public import Routing

/// A message thread: points to the conversation that takes the customer's next message.
public distributed actor ConversationThread: EntityActor {
    public typealias ActorSystem = TandemSystem
    public typealias Command = ThreadCommand

    public init(actorSystem: TandemSystem) { self.actorSystem = actorSystem }

    /// Returns the thread's conversation, which may have ended, or nil if it has none.
    public distributed func current() async throws -> ConversationID? {
        try await send(.current).conversation
    }

    /// Points the thread to `candidate` if it has no conversation or still has `ended`. Returns the thread's
    /// conversation.
    public distributed func begin(
        _ candidate: ConversationID, replacing ended: ConversationID?
    ) async throws -> ConversationID? {
        try await send(.begin(candidate, instead: ended)).conversation
    }
}

extension TandemSystem {
    /// Returns the thread with this id, whichever node leads its shard.
    public func thread(_ id: ThreadID) -> ConversationThread { activate(id.entity) }
}
