package import Cluster
internal import Primitives
internal import Routing

/// Leads the messages of one thread to one conversation, even if they reach several nodes at once.
struct Threading {
    /// Each attempt after the first means that the thread's conversation had ended for good.
    private static let attemptLimit = 4

    private let thread: ThreadID
    private let context: UseCaseContext
    private var system: TandemSystem { context.system }

    init(_ thread: ThreadID, _ context: UseCaseContext) {
        self.thread = thread
        self.context = context
    }

    /// Returns the thread's conversation, which may have ended.
    func current() async throws -> ConversationView? {
        guard let id = try await system.thread(thread).current() else { return nil }
        return try await system.conversation(id).view()
    }

    /// Continues or reopens the thread's conversation, or else starts one with the id `proposed`.
    func deliver(
        _ work: NewConversation, proposing proposed: ConversationID, _ call: CallContext
    ) async throws -> (view: ConversationView, isNew: Bool) {
        let window = try await window(for: work)
        var ended: ConversationID?
        for attempt in 0..<Self.attemptLimit {
            let candidate =
                ended == proposed ? ConversationID(IDFormat.conversation.random(using: context.random)) : proposed
            // The cached reply leads a retry to the same conversation, even if the thread has moved on.
            let chosen = try await CallContext.$current.withValue(call.scoped(to: "thread \(attempt)")) {
                try await system.thread(thread).begin(candidate, replacing: ended)
            }
            guard let id = context.planted == .ignoreThread ? candidate : chosen else { break }
            do { if id != candidate { try await preserveHolds(of: id, before: work) } } catch is FormatUnavailable {
                // The hold cannot be stored yet, so the message starts a conversation, as another customer's does.
                ended = id
                continue
            }
            let reply = try await CallContext.$current.withValue(call.scoped(to: id.key)) {
                try await system.conversation(id).continueThread(with: work, within: window)
            }
            switch reply {
            case .alreadyEnded: ended = id
            case .created(let view, let isNew): return (view, isNew)
            case .located:
                guard let view = try await system.conversation(id).view() else { throw CallError.unexpectedReply }
                return (view, false)
            default: throw CallError.unexpectedReply
            }
        }
        throw ConversationCreator.Refusal.threadContended
    }

    /// A message can give an anonymous conversation a customer, or replace its addresses.
    private func preserveHolds(of id: ConversationID, before next: NewConversation) async throws {
        guard let work = try await system.conversation(id).view()?.work, work.identification.customer == nil,
            next.identification.customer != nil || work.callback != nil
                || !next.customer.allSatisfy(work.customer.contains)
        else { return }
        try await HoldCoverage(system).preserve(id)
    }

    /// Returns how long an ended conversation can be reopened.
    ///
    /// A node whose cache lacks the queue must not assume the default: it could reopen a conversation that another node
    /// has just replaced.
    private func window(for work: NewConversation) async throws -> TimeSpan {
        var queue = context.configurationCache.current.queues[work.queue]
        if queue == nil { queue = try await context.configuration.read().queues[work.queue] }
        return queue?.document.threading(work.media) ?? work.media.defaultThreading ?? .zero
    }
}

extension CallContext {
    /// Derives the idempotency key for one step of a request. A shard caches one reply for each key, and two steps can
    /// reach the same shard.
    package func scoped(to step: String) -> CallContext {
        var context = self
        context.key = key.map { RequestKey(scope: "\($0.scope) \(step)", body: $0.body) }
        return context
    }
}
