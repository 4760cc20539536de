import AppCore
import Database

/// A feature that stores text of conversations that the search should find.
package protocol ConversationTextSource: Feature {
    /// Returns a query with the columns `conversation`, `time`, `text` and `kind`, in this order. The kind is
    /// `customer`, `agent`, `note`, `summary` or `subject`.
    static func texts(of conversations: [String]) -> SQL
}

/// A feature that stores a copy of the text of conversations.
package protocol ConversationTextObserver: Feature {
    static func didChangeText(
        of conversation: String, isRemoved: Bool, _ services: Services, in transaction: Transaction
    ) async throws
}

extension Services {
    /// Announces a change for which the cluster publishes no event, such as a new note.
    /// - Parameter isRemoved: whether text was deleted, so that no copy of it may outlast the transaction.
    package func didChangeText(
        of conversation: String, isRemoved: Bool = false, in transaction: Transaction
    ) async throws {
        for observer in providers(of: (any ConversationTextObserver.Type).self) {
            try await observer.didChangeText(of: conversation, isRemoved: isRemoved, self, in: transaction)
        }
    }
}

extension MessageStore: ConversationTextSource {
    package static func texts(of conversations: [String]) -> SQL {
        """
        SELECT conversation, time, text, CASE WHEN agent IS NULL THEN 'customer' ELSE 'agent' END AS kind
        FROM spoken_messages WHERE conversation = ANY(\(conversations))
        """
    }
}
