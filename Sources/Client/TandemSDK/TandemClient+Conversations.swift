import APIClient
public import Foundation

extension TandemClient {
    private struct Assignment: Encodable {
        let agent: String
        let force: Bool
    }

    private struct Requeue: Encodable {
        let queue: String
        let keepAge = true
    }

    /// Creates a conversation, or returns the one that its `externalId` or `threadKey` names.
    public func createConversation(_ request: NewConversation, key: String? = nil) async throws -> Conversation {
        try await sending(request, newField: "customerBasis") {
            if $0.customerBasis.take()?.isClaim == true { $0.customerUnverified = true }
        } by: {
            try await post(["conversations"], $0, key: key)
        }
    }

    public func conversation(_ id: String) async throws -> Conversation { try await get(["conversations", id]) }

    /// Returns nil if the cluster no longer has the conversation.
    public func conversationIfPresent(_ id: String) async throws -> Conversation? {
        try await ifPresent { try await $0.conversation(id) }
    }

    /// Returns a page of the conversations that match all the given filters.
    public func conversations(
        queue: String? = nil, state: ConversationState? = nil, agent: String? = nil, customer: String? = nil,
        externalId: String? = nil, from: Date? = nil, after cursor: String? = nil, limit: Int? = nil
    ) async throws -> Page<Conversation> {
        try await get(
            ["conversations"],
            query: [
                "queue": queue, "state": state?.rawValue, "agent": agent, "customer": customer,
                "externalId": externalId,
                "from": from.map(TandemJSON.text), "cursor": cursor, "limit": limit?.description,
            ])
    }

    /// Returns the latest conversation of the caller's thread with this key, in each medium.
    public func conversations(inThread key: String) async throws -> [Conversation] {
        try await get(["conversations"], query: ["threadKey": key], as: Page<Conversation>.self).items
    }

    @discardableResult
    public func changeConversation(_ id: String, _ change: ConversationChange) async throws -> Conversation {
        try await patch(["conversations", id], change)
    }

    /// Acts on a conversation. Refused with 409 if its state does not allow the action.
    @discardableResult
    public func perform(
        _ action: ConversationAction, onConversation id: String, key: String? = nil
    ) async throws -> Conversation {
        func command(_ path: String..., body: some Encodable = Empty()) async throws -> Conversation {
            try await post(["conversations", id] + path, body, key: key)
        }
        switch action {
        case .hold: return try await command("hold")
        case .resume: return try await command("resume")
        case .park: return try await command("park")
        case .unpark: return try await command("unpark")
        case .connectFailed: return try await command("connect-failed")
        case .assign(let agent, let force):
            return try await command("assign", body: Assignment(agent: agent, force: force))
        case .transferOut(let number): return try await command("transfer", body: ["external": number])
        case .consult(let target): return try await command("consult", body: target.body)
        case .completeConsult: return try await command("consult", "complete")
        case .cancelConsult: return try await command("consult", "cancel")
        case .swapConsult: return try await command("consult", "swap")
        case .addParticipant(let agent, let role):
            return try await command(
                "participants", body: ["agent": agent, "role": role?.rawValue].compactMapValues(\.self))
        case .removeParticipant(let segment):
            let target = Self.target(["conversations", id, "participants", segment])
            return try Self.decode(try await send("DELETE", target, headers: [Self.keyHeader(key)]))
        }
    }

    public func names(inConversation id: String) async throws -> ConversationNames {
        try await get(["conversations", id, "names"])
    }

    public func wrapUpChoices(inConversation id: String) async throws -> WrapUpChoices {
        try await get(["conversations", id, "wrap-up-codes"])
    }

    /// Ends a conversation, connected or not.
    @discardableResult
    public func endConversation(_ id: String, key: String? = nil) async throws -> Conversation {
        try await post(["conversations", id, "end"], key: key)
    }

    /// Records that the customer stopped waiting. Refused with 409 once an agent is connected.
    @discardableResult
    public func abandonConversation(_ id: String, key: String? = nil) async throws -> Conversation {
        try await post(["conversations", id, "abandon"], key: key)
    }

    @discardableResult
    public func transferConversation(
        _ id: String, to target: TransferTarget, key: String? = nil
    ) async throws
        -> Conversation
    {
        try await post(["conversations", id, "transfer"], target.body, key: key)
    }

    /// Transfers a conversation to a queue, where it ranks by its total wait.
    @discardableResult
    public func requeueConversation(_ id: String, in queue: String, key: String? = nil) async throws -> Conversation {
        try await post(["conversations", id, "transfer"], Requeue(queue: queue), key: key)
    }

    /// Appends a message. Refused with 409 once the conversation has ended.
    @discardableResult
    public func postMessage(_ message: NewMessage, in conversation: String, key: String? = nil) async throws -> Message
    {
        try await sending(message, newField: "forward") {
            $0.forward = nil
        } by: {
            try await post(["conversations", conversation, "messages"], $0, key: key)
        }
    }

    /// Reports a message's delivery state. Reports may repeat, arrive in any order, and follow the conversation's end.
    public func reportDelivery(_ report: DeliveryReport, of number: Int, in conversation: String) async throws {
        let _: Empty = try await post(["conversations", conversation, "messages", "\(number)", "delivery"], report)
    }

    /// Returns the newest messages with a number above `after`, at most `limit` of them, oldest first.
    ///
    /// Use ``messageList(in:after:limit:)`` where it matters whether the cluster has lost some.
    public func messages(in conversation: String, after: Int = 0, limit: Int = 500) async throws -> [Message] {
        try await messageList(in: conversation, after: after, limit: limit).items
    }

    /// Like ``messages(in:after:limit:)``, but also names what is lost.
    public func messageList(in conversation: String, after: Int = 0, limit: Int = 500) async throws -> MessageList {
        var messages: [Message] = []
        var unreadable: Set<String> = []
        var cursor: String?
        repeat {
            let page: Page<Message> = try await get(
                ["conversations", conversation, "messages"],
                query: ["after": "\(after)", "limit": "\(min(500, limit - messages.count))", "cursor": cursor])
            messages += page.items
            unreadable.formUnion(page.unreadable ?? [])
            cursor = page.nextCursor
        } while cursor != nil && messages.count < limit
        return MessageList(items: messages.reversed(), unreadable: unreadable.sorted())
    }

    /// Returns how a service line receives customers now.
    public func reception(ofServiceLine id: String) async throws -> Reception {
        try await post(["service-lines", id, "evaluate"])
    }

    /// Adds a second medium to a conversation.
    @discardableResult
    public func addInteraction(
        _ mediaType: MediaType, toConversation id: String, queue: String? = nil, key: String? = nil
    ) async throws -> Conversation {
        let request = ["mediaType": mediaType.rawValue, "queue": queue].compactMapValues(\.self)
        return try await post(["conversations", id, "interactions"], request, key: key)
    }

    public func transferTargets(
        ofConversation id: String, matching text: String? = nil, limit: Int? = nil
    ) async throws -> TransferTargets {
        try await get(["conversations", id, "transfer-targets"], query: ["q": text, "limit": limit?.description])
    }

    public func offerExplanations(ofConversation id: String) async throws -> [OfferExplanation] {
        try await items(["conversations", id, "explanations"])
    }

    public func waitExplanation(ofConversation id: String) async throws -> WaitExplanation {
        try await get(["conversations", id, "explanation"])
    }
}
