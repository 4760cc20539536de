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
    /// - Throws: the cluster's refusal.
    init(_ user: Principal, of conversation: String, _ services: Services) async throws {
        self.user = user
        self.conversation = conversation
        messageCount =
            try await services.cluster.client(for: user).messages(in: conversation, limit: 1).last?.number ?? 0
    }

    func markRead(_ number: Int, _ services: Services) async throws -> ReadMarks {
        try await ReadMarks.advance(conversation, agent: min(number, messageCount), services)
    }
}

extension Access where Identity == ConversationReader {
    /// For routes below `/conversations/{id}`. Without a permission, the cluster's right to read the transcript is
    /// enough.
    package static func conversation(_ permission: Permission?) -> Access {
        Access(permission.map { .permission($0) } ?? .roles([.admin, .supervisor, .agent, .integration, .compliance])) {
            call in
            let user = try await call.principal()
            if let permission { try user.require(permission) }
            return try await ConversationReader(user, of: call["id"], call.services)
        }
    }
}
