internal import Cluster
internal import Primitives
internal import Routing

/// Gives a new conversation an id on its queue's shard.
///
/// Nodes can disagree on that id, for example while the version floor rises. So every attempt first passes the shard of
/// the id that derives from the idempotency key. That shard caches one reply for the key, which all attempts follow.
struct ConversationPlacer {
    private let request: ConversationRequest
    private let context: UseCaseContext
    private var system: TandemSystem { context.system }

    init(_ request: ConversationRequest, _ context: UseCaseContext) {
        self.request = request
        self.context = context
    }

    /// Returns the id that this node prefers to `id`.
    func preferredID(for work: NewConversation, insteadOf id: ConversationID) -> ConversationID {
        let node = system.node
        guard request.mayJoinQueue, work.callback == nil, work.media != .workitem, node.format >= .v25,
            let shard = context.configurationCache.current.shardForConversations(
                in: work.queue, groupAgents: node.directory.groupAgents)
        else { return id }
        return ConversationID(IDFormat.conversation.moving(id.key, to: shard, of: node.settings.map.shardCount))
    }

    /// Binds the request's key to an id unless it is bound already, and returns the id that holds. Nil binds nothing.
    func bind(_ proposed: ConversationID?) async throws -> ConversationID? {
        guard request.mayJoinQueue, let id = request.keyID, system.node.format >= .v25 else {
            return proposed ?? request.id
        }
        let reply = try await CallContext.$current.withValue(request.call) {
            try await system.conversation(id).propose(proposed)
        }
        guard case .referred(let bound?) = reply else { return id }
        return bound
    }

    /// Creates the conversation of a request that has no thread or external id.
    func create(
        _ work: NewConversation, as preferred: ConversationID
    ) async throws -> (view: ConversationView, isNew: Bool) {
        let first = request.keyID ?? preferred
        let conversation = system.conversation(first)
        let reply = try await CallContext.$current.withValue(request.call) {
            try await first == preferred ? conversation.createUnlessReferred(work) : conversation.propose(preferred)
        }
        switch reply {
        case .created(let view, let isNew): return (view, isNew)
        case .referred(let id?):
            return try await CallContext.$current.withValue(request.call.scoped(to: "placed")) {
                try await system.conversation(id).create(work)
            }
        default: throw CallError.unexpectedReply
        }
    }
}
