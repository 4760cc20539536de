internal import Cluster
internal import Primitives
public import Routing

/// Creates conversations, callbacks and work items: at most one for each idempotency key or external id.
///
/// A request can stop after any step, and a retry through any node completes it.
public struct ConversationCreator {
    /// The reasons for refusing a valid request.
    public enum Refusal: Error, Equatable {
        /// A callback's external id names a conversation that is not a callback.
        case notACallback(ConversationID)
        /// The queue has another open callback to this number.
        case numberTaken(String, in: QueueID, by: ConversationID)
        /// The thread's conversations kept ending before the message reached them. A retry can succeed.
        case threadContended
        /// The request leads to a conversation that the client may not read.
        case notReadable(ConversationID)
    }

    private let context: UseCaseContext
    private var system: TandemSystem { context.system }

    public init(_ context: UseCaseContext) { self.context = context }

    /// Resolves the customer, then creates the conversation or finds the one that the request names.
    /// - Parameters:
    ///   - mayRead: decides whether the client may see a conversation.
    ///   - build: validates the request against a configuration and returns the work. It runs at most twice.
    /// - Returns: the first reply with `isNew` for the creating request and its retries; otherwise the current view.
    /// - Throws: ``Refusal``, ``CallError``, or the error of `build`.
    public func create(
        _ request: ConversationRequest, mayRead: (ConversationView) -> Bool,
        build: (CentreState) throws -> NewConversation
    ) async throws -> (view: ConversationView, isNew: Bool) {
        let id = request.id ?? ConversationID(IDFormat.conversation.random(using: context.random))
        let conversation = system.conversation(id)
        var work = try await work(for: request, mayRead, build)
        work.thread = request.thread
        var call = request.call
        if request.externalID != nil || request.thread != nil {
            try await claimKey(of: request)
            call = call.scoped(to: "named")
        }
        if request.medium == .callback, request.externalID != nil, let known = try await conversation.view(),
            known.work.callback == nil
        {
            throw Refusal.notACallback(id)
        }
        await CustomerResolver(context).classify(&work, for: request)
        // A retry gets its callback back even if another callback has the number by now.
        if let number = work.callback?.number,
            let other = try await system.queue(work.queue).claim(number: number, for: id),
            try await conversation.view() == nil
        {
            throw Refusal.numberTaken(number, in: work.queue, by: other)
        }
        var result =
            if let thread = request.thread {
                try await Threading(thread, context).deliver(work, proposing: id, call)
            } else {
                try await CallContext.$current.withValue(call) { try await conversation.create(work) }
            }
        guard mayRead(result.view) else { throw Refusal.notReadable(result.view.id) }
        // A cached reply shows the conversation as it was at the first attempt.
        if !result.isNew, call.key != nil, request.thread == nil, let current = try await conversation.view() {
            result.view = current
        }
        return result
    }

    /// Binds the request's idempotency key, if it has one, to the request's body.
    ///
    /// With external ids or threads, different bodies under one key reach different shards. So each first passes the
    /// shard of the id that derives from the key alone, which logs the first body's hash and refuses any other.
    /// - Throws: ``CallError/keyReused`` if the key came with another body.
    public func claimKey(of request: ConversationRequest) async throws {
        guard let id = request.keyID, context.planted != .skipKeyClaim else { return }
        try await CallContext.$current.withValue(request.call) { try await system.conversation(id).claimKey() }
    }

    /// Builds the work from the node's cached configuration, or from the current one if the cache refuses it.
    ///
    /// A retry, or a message in an open thread, must succeed however the configuration has changed. Both reuse the work
    /// of the existing conversation.
    private func work(
        for request: ConversationRequest, _ mayRead: (ConversationView) -> Bool,
        _ build: (CentreState) throws -> NewConversation
    ) async throws -> NewConversation {
        if let work = try? build(context.configurationCache.current) { return work }
        if let id = request.id, let existing = try await system.conversation(id).view(), mayRead(existing) {
            return existing.work
        }
        if let thread = request.thread, let open = try await Threading(thread, context).current(), open.ended == nil {
            return open.work
        }
        return try build(try await context.configuration.read())
    }
}
