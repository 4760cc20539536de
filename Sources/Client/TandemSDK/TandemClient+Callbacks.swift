extension TandemClient {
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
}
