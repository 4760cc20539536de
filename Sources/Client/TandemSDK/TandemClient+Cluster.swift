extension TandemClient {
    /// Returns the subject, roles and divisions of this client's token.
    public func identity() async throws -> TokenIdentity { try await get(["whoami"]) }

    public func operation(_ id: String) async throws -> ClusterOperation {
        try await get(["cluster", "operations", id])
    }
}
