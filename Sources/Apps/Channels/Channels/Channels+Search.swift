import Database
import MessageStore

extension Channels: ConversationTextSource {
    /// A customer can change the subject within a thread.
    package static func texts(of conversations: [String]) -> SQL {
        """
        SELECT conversation, min(time) AS time, details->>'subject' AS text, 'subject' AS kind FROM channel_incoming
        WHERE conversation = ANY(\(conversations)) AND details->>'subject' <> '' GROUP BY 1, 3
        """
    }
}
