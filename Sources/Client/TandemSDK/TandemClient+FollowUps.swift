import APIClient
public import Foundation

extension TandemClient {
    /// Snoozes a written conversation until the time or the customer's next message, or changes that time.
    @discardableResult
    public func snoozeConversation(_ id: String, until: Date, key: String? = nil) async throws -> Conversation {
        try await post(["conversations", id, "snooze"], ["until": TandemJSON.text(of: until)], key: key)
    }

    @discardableResult
    public func wakeConversation(_ id: String, key: String? = nil) async throws -> Conversation {
        try await post(["conversations", id, "wake"], key: key)
    }

    /// Reopens an ended written conversation. Refused with 422 if its last queue is gone and `queue` is nil.
    @discardableResult
    public func reopenConversation(
        _ id: String, in queue: String? = nil, key: String? = nil
    ) async throws -> Conversation {
        try await post(["conversations", id, "reopen"], ["queue": queue].compactMapValues(\.self), key: key)
    }

    /// Wakes or reopens the conversation of a failed reply. A repetition has no effect.
    @discardableResult
    public func returnFailedReply(
        _ number: Int, in conversation: String, to agent: String? = nil, queue: String? = nil
    ) async throws -> Conversation {
        try await post(
            ["conversations", conversation, "messages", "\(number)", "return"],
            ["agent": agent, "queue": queue].compactMapValues(\.self))
    }

    public func snoozedConversations(
        of agent: String, after cursor: String? = nil, limit: Int? = nil
    ) async throws -> Page<Conversation> {
        try await get(["agents", agent, "snoozed"], query: ["cursor": cursor, "limit": limit?.description])
    }
}
