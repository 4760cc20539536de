import Database
import MessageStore

extension Desktop: ConversationTextSource {
    package static func texts(of conversations: [String]) -> SQL {
        "SELECT conversation, time, text, 'note' AS kind FROM notes WHERE conversation = ANY(\(conversations))"
    }
}
