import Database
import MessageStore

extension Assist: ConversationTextSource {
    package static func texts(of conversations: [String]) -> SQL {
        """
        SELECT conversation, started_at AS time, concat_ws(E'\\n', text, reason, resolution) AS text, 'summary' AS kind
        FROM assist_summaries WHERE conversation = ANY(\(conversations)) AND has_text
        """
    }
}
