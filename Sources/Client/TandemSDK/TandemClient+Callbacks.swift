public import Foundation

extension TandemClient {
    private struct FollowUp: Encodable {
        let number: String
        let scheduledAt: Date?
        let personal: Bool?
        let note: String?
    }

    @discardableResult
    public func createCallback(_ request: NewCallback, key: String? = nil) async throws -> Conversation {
        try await post(["callbacks"], request, key: key)
    }

    /// Turns a waiting call into a callback that keeps its place in the queue.
    @discardableResult
    public func convertToCallback(
        _ conversation: String, number: String, key: String? = nil
    ) async throws -> Conversation {
        try await post(["conversations", conversation, "callback"], ["number": number], key: key)
    }

    @discardableResult
    public func reportAttempt(
        _ outcome: CallbackOutcome, ofCallback id: String, key: String? = nil
    ) async throws -> Conversation {
        try await post(["callbacks", id, "attempts"], ["outcome": outcome], key: key)
    }

    public func callbacks(
        owner: String? = nil, after cursor: String? = nil, limit: Int? = nil
    ) async throws -> Page<Conversation> {
        try await get(["callbacks"], query: ["owner": owner, "cursor": cursor, "limit": limit?.description])
    }

    @discardableResult
    public func changeCallback(_ id: String, _ change: CallbackChange) async throws -> Conversation {
        try await patch(["callbacks", id], change)
    }

    @discardableResult
    public func cancelCallback(_ id: String) async throws -> Conversation { try await delete(["callbacks", id]) }

    /// Schedules a callback to the customer of a conversation.
    /// - Parameter isPersonal: whether the agent who asks for it gets it.
    @discardableResult
    public func scheduleFollowUp(
        to conversation: String, number: String, at time: Date? = nil, isPersonal: Bool? = nil, note: String? = nil,
        key: String? = nil
    ) async throws -> Conversation {
        let request = FollowUp(number: number, scheduledAt: time, personal: isPersonal, note: note)
        return try await post(["conversations", conversation, "follow-up"], request, key: key)
    }
}
