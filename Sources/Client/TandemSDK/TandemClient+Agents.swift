extension TandemClient {
    private struct PresenceChange: Encodable {
        let presence: String
        let onQueue: Bool
    }

    private struct WrapUp: Encodable {
        let code: String
        let notes: String?
    }

    public func agent(_ id: String) async throws -> Agent { try await get(["agents", id]) }

    /// - Parameter presence: `available`, `busy`, `away`, `break`, `meal`, `meeting`, `training` or `offline`.
    public func setPresence(of agent: String, to presence: String, onQueue: Bool) async throws {
        try await put(
            ["agents", agent, "presence"], PresenceChange(presence: presence, onQueue: onQueue), as: Empty.self)
    }

    public func offers(to agent: String) async throws -> [Offer] {
        try await get(["agents", agent, "offers"], as: Page<Offer>.self).items
    }

    @discardableResult
    public func acceptOffer(_ id: String, key: String? = nil) async throws -> AcceptedOffer {
        try await post(["offers", id, "accept"], key: key)
    }

    public func declineOffer(_ id: String, key: String? = nil) async throws {
        try await post(["offers", id, "decline"], key: key, as: Empty.self)
    }

    @discardableResult
    public func wrapUp(segment: String, code: String, notes: String? = nil, key: String? = nil) async throws -> Segment
    {
        try await post(["segments", segment, "wrap-up"], WrapUp(code: code, notes: notes), key: key)
    }
}
