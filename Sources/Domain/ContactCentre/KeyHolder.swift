public import Routing

/// Whose keys in the ``KeyStore`` seal something.
public enum KeyHolder: Sendable, Hashable {
    case customer(CustomerID)
    /// One that was nobody's when a backup was taken. It may turn out to be anybody's, so its key goes when it forgets itself.
    case conversation(ConversationID)

    /// The names of all conversations begin so, and no customer's.
    static let conversations = "conversation/"

    public var customer: CustomerID? { if case .customer(let id) = self { id } else { nil } }
    public var conversation: ConversationID? { if case .conversation(let id) = self { id } else { nil } }

    /// In the key store.
    var name: String {
        switch self {
        case .customer(let id): id.key
        case .conversation(let id): Self.conversations + id.key
        }
    }

    init(name: String) {
        self =
            name.hasPrefix(Self.conversations)
            ? .conversation(ConversationID(String(name.dropFirst(Self.conversations.count))))
            : .customer(CustomerID(name))
    }
}
