import Cluster
import ContactCentre
import Primitives
import Routing

/// What a customer writes in a thread: one conversation takes it, whatever nodes it comes to at once (CE34).
extension ConversationRoutes {
    /// How often the thread is asked. Each further time its conversation was over, and what took its place too.
    private static let threadTries = 4

    /// The one that takes what is written there now, if any.
    static func conversation(of thread: ThreadID, _ services: APIServices) async throws -> ConversationView? {
        guard let id = try await services.system.thread(thread).send(.current).conversation else { return nil }
        return try await view(id, services)
    }

    /// - Parameter first: what a conversation is called that this request begins, so that its repetition finds it.
    static func write(
        _ work: NewConversation, in thread: ThreadID, as first: ConversationID, _ context: CallContext,
        _ services: APIServices
    ) async throws -> ConversationReply {
        let queue = services.follower.current.queues[work.queue]?.document
        let window = queue?.threading(work.media) ?? work.media.defaultThreading ?? .zero
        var over: ConversationID?
        for number in 0..<threadTries {
            let next = over == first ? ConversationID(NameForm.conversation.name(of: nil)) : first
            // A repetition is led to the same conversation, though the thread may have another one since.
            let found = try await CallContext.$current.withValue(context.named("thread \(number)")) {
                try await services.system.thread(thread).send(.begin(next, instead: over)).conversation
            }
            guard let found else { break }
            let reply = try await CallContext.$current.withValue(context.named(found.key)) {
                try await services.system.conversation(found).send(.follow(work, within: window))
            }
            switch reply {
            case .alreadyEnded: over = found
            case .located: return try await view(found, services).map { .created($0, isNew: false) } ?? .unknown
            default: return reply
            }
        }
        throw Problem.notExecuted("Others keep beginning conversations in this thread, which end at once")
    }
}

extension CallContext {
    /// The same for one of several entities that a request goes to: a scope has one answer in each shard, and two may live in one.
    fileprivate func named(_ entity: String) -> CallContext {
        var context = self
        context.key = key.map { RequestKey(scope: "\($0.scope) \(entity)", body: $0.body) }
        return context
    }
}
