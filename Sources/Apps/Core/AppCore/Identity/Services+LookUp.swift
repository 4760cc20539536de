import Database
import TandemSDK

/// Knows which conversations colleagues have shared with a user.
package protocol ConversationShareSource: SendableMetatype {
    static func isShared(_ conversation: String, with user: String, _ services: Services) async throws -> Bool
}

extension Services {
    /// Reads from the cluster with the user's rights to this conversation, which for an agent include the permission
    /// to read history and a colleague's share. The cluster checks the division and audits the access.
    ///
    /// Other tokens lack these rights, so that a successful read with them still proves a part in the conversation.
    /// - Parameter isRefusal: recognises a refusal that `read` returns instead of throwing it.
    package func reading<Value>(
        _ conversation: String, as user: Principal, isRefusal: (Value) -> Bool = { _ in false },
        _ read: (TandemClient) async throws -> Value
    ) async throws -> Value {
        guard user.bearerToken == nil, user.clusterRoles.contains(.agent) else {
            return try await read(cluster.client(for: user))
        }
        var reader = user
        if user.has(.readHistory) {
            reader.lookUpRight = "agent.history"
            return try await read(cluster.client(for: reader))
        }
        do {
            let value = try await read(cluster.client(for: user))
            guard isRefusal(value), try await isShared(conversation, with: user) else { return value }
        } catch let refusal as TandemError where [403, 404].contains(refusal.status) {
            guard try await isShared(conversation, with: user) else { throw refusal }
        }
        reader.lookUpRight = "agent.read:\(conversation)"
        return try await read(cluster.client(for: reader))
    }

    /// False while PostgreSQL is unavailable: the desktop must still learn that it has lost a conversation.
    private func isShared(_ conversation: String, with user: Principal) async throws -> Bool {
        guard conversation.isIdentifier, let source = providers(of: (any ConversationShareSource.Type).self).first
        else { return false }
        do {
            return try await failingFast { try await source.isShared(conversation, with: user.id, self) }
        } catch DatabaseError.unavailable {
            return false
        }
    }
}
