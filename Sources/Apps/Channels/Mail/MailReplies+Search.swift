import AppCore
import Database
import MessageStore

extension MailReplies: ConversationTextSource {
    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any ConversationTextSource.Type).self, by: Self.self)
    }

    /// The table has no times, so the messages' numbers give the order.
    package static func texts(of conversations: [String]) -> SQL {
        """
        SELECT conversation, to_timestamp(min(number)) AS time, mail->'heading'->>'subject' AS text, 'subject' AS kind
        FROM mail_outgoing WHERE conversation = ANY(\(conversations)) AND mail->'heading'->>'subject' <> ''
        GROUP BY 1, 3
        """
    }
}
