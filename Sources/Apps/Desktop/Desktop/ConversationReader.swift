import AppCore
import MessageStore
import TandemSDK

/// A user who may read a conversation's transcript, and therefore its notes, read marks and files.
package struct ConversationReader {
    package let user: Principal
    package let conversation: String
    /// The number of the newest message.
    let messageCount: Int

    /// Lets the cluster decide, with the user's own token.
    /// - Parameter admitsLookUp: also admits an agent who has no part in the conversation, but may read history or has
    ///   received a share.
    /// - Throws: the cluster's refusal.
    package init(
        _ user: Principal, of conversation: String, admitsLookUp: Bool = false, _ services: Services
    ) async throws {
        self.user = user
        self.conversation = conversation
        func count(_ client: TandemClient) async throws -> Int {
            try await client.messages(in: conversation, limit: 1).last?.number ?? 0
        }
        messageCount =
            try await admitsLookUp
            ? services.reading(conversation, as: user, count) : count(services.cluster.client(for: user))
    }

    /// Returns the conversation's division, or nil if it has none.
    package func division(_ services: Services) async throws -> String? {
        try await services.reading(conversation, as: user) { try await $0.conversation(conversation) }.division.nonBlank
    }

    func markRead(_ number: Int, _ services: Services) async throws -> ReadMarks {
        try await ReadMarks.advance(conversation, agent: min(number, messageCount), services)
    }
}

extension Access where Identity == ConversationReader {
    /// For routes below `/conversations/{id}`. Without a permission, the cluster's right to read the transcript is
    /// enough.
    /// - Parameter admitsLookUp: admits agents who have no part in the conversation. By default, only a GET route
    ///   without a permission does.
    package static func conversation(_ permission: Permission?, admitsLookUp: Bool? = nil) -> Access {
        Access(permission.map { .permission($0) } ?? .roles([.admin, .supervisor, .agent, .integration, .compliance])) {
            call in
            let user = try await call.principal()
            if let permission { try user.require(permission) }
            let isRead = permission == nil && [.get, .head].contains(call.request.method)
            return try await ConversationReader(
                user, of: call["id"], admitsLookUp: admitsLookUp ?? isRead, call.services)
        }
    }
}
