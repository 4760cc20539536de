import Database
import MessageStore

extension Quality: ConversationTextSource {
    /// Only the lines from recordings: the search has the other ones from their own sources.
    package static func texts(of conversations: [String]) -> SQL {
        """
        SELECT conversation, (line->>'time')::timestamptz AS time, line->>'text' AS text, line->>'speaker' AS kind
        FROM quality_interactions JOIN quality_transcripts ON interaction = id,
            json_array_elements(transcript->'lines') AS line
        WHERE conversation = ANY(\(conversations)) AND media IN ('voice', 'callback') AND line->>'recording' IS NOT NULL
        """
    }
}
