public import Primitives

/// The content of a message in a conversation (CE18, CE34).
public struct MessageContent: Sendable, Equatable, WireValue {  // wire: since=23
    public enum Sender: Sendable, Equatable, WireValue {  // wire: since=23
        case customer  // wire: tag=0
        case agent(AgentID)  // wire: tag=1
        /// A greeting, an automatic reply or a bot.
        case system  // wire: tag=2

        /// The name in the API and in events.
        public var name: String {
            switch self {
            case .customer: "customer"
            case .agent: "agent"
            case .system: "system"
            }
        }

        public var agent: AgentID? { if case .agent(let agent) = self { agent } else { nil } }
    }

    /// A link to a file that is stored elsewhere. The cluster never fetches it.
    public struct Attachment: Sendable, Equatable, WireValue {  // wire: since=23
        public let name: String
        public let contentType: String
        public let url: String

        public init(name: String, contentType: String, url: String) {
            self.name = name
            self.contentType = contentType
            self.url = url
        }
    }

    public static let attachmentLimit = 10
    public static let quickReplyLimit = 13
    public static let cardLimit = 10

    public let sender: Sender
    public let text: String
    public let attachments: [Attachment]  // wire: limit=Self.attachmentLimit
    public var quickReplies: [MessageButton] = []  // wire: since=24 limit=Self.quickReplyLimit
    public var cards: [MessageCard] = []  // wire: since=24 limit=Self.cardLimit
    public var choice: MessageChoice?  // wire: since=24
    /// Whether it goes to somebody other than the customer, and so is no reply.
    public var isForward = false  // wire: since=26

    public init(from sender: Sender, _ text: String, attachments: [Attachment] = []) {
        self.sender = sender
        self.text = text
        self.attachments = attachments
    }

    /// The approximate size in bytes.
    public var size: Int {
        guard quickReplies.isEmpty, cards.isEmpty, choice == nil else { return encoded.count }
        return attachments.reduce(text.utf8.count) {
            $0 + $1.name.utf8.count + $1.contentType.utf8.count + $1.url.utf8.count
        }
    }
}
