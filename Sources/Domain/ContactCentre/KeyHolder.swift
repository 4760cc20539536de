public import Routing

/// The owner of a set of keys in the ``KeyStore``.
public enum KeyHolder: Sendable, Hashable {
    case customer(CustomerID)
    /// A conversation that was anonymous when a backup was taken. It may be linked to any customer later, so its key is
    /// deleted when the conversation itself is erased.
    case conversation(ConversationID)

    /// The prefix of every conversation's name. No customer's name has it.
    static let conversations = "conversation/"

    public var customer: CustomerID? { if case .customer(let id) = self { id } else { nil } }
    public var conversation: ConversationID? { if case .conversation(let id) = self { id } else { nil } }

    /// The holder's name in the key store.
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
