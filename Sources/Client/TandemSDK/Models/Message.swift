public import Foundation

/// A message of a conversation's transcript.
public struct Message: Decodable, Sendable {
    /// The position in the conversation, from 1 and without gaps.
    public let number: Int
    public let time: Date
    /// `customer`, `agent` or `system`.
    public let from: String
    public let agent: String?
    public let text: String
    public let attachments: [Attachment]
    public let quickReplies: [QuickReply]?
    public let cards: [Card]?
    /// The text, cards and quick replies as plain text, for channels that cannot show them.
    public let fallbackText: String?
    public let choice: MessageChoice?
    /// Of a selected button that no message of the conversation offered.
    public let payload: String?
    /// Present on messages to the customer.
    public let delivery: MessageDelivery?
    /// True if the text is a placeholder. Each attachment has its own flag.
    public let redacted: Bool?
}

/// The progress of a message to the customer.
public struct MessageDelivery: Decodable, Sendable {
    /// `pending`, `sent`, `delivered`, `read` or `failed`.
    public let state: String
    public let reason: String?
}

/// A channel's report on a message.
public struct DeliveryReport: Encodable, Sendable {
    public enum Progress: String, Sendable { case sent, delivered, read }

    private let state: String
    private var reason: String?
    private var includeEarlier: Bool?

    /// - Parameter includeEarlier: whether the report also covers all earlier messages that have not failed.
    public init(_ progress: Progress, includeEarlier: Bool = false) {
        state = progress.rawValue
        self.includeEarlier = includeEarlier
    }

    /// - Parameter reason: at most 200 characters, shown to the agent.
    public init(failure reason: String) {
        state = "failed"
        self.reason = reason
    }
}

/// A message to append to a conversation.
public struct NewMessage: Encodable, Sendable {
    public var text: String
    /// Nil means the customer for an integration's token, and the agent for an agent's token.
    public var from: String?
    public var attachments: [Attachment]
    public var quickReplies: [QuickReply]?
    public var cards: [Card]?
    public var choice: MessageChoice?
    /// Of a selected button that no message of the conversation offered. Needs version floor 3.
    public var payload: String?
    /// Refuses the message unless the caller still holds this lease. `from` then defaults to `system`.
    public var lease: Int?
    /// Refuses the message unless this is still the conversation's ticket, and no agent is connected. Needs version
    /// floor 3.
    public var ticket: Int?
    /// Accepts the message also for a day after the conversation's end. Needs version floor 3.
    public var afterEnd: Bool?
    /// Marks an agent's message to a third party, which does not count as a reply.
    public var forward: Bool?

    public init(_ text: String, from: String? = nil, attachments: [Attachment] = []) {
        self.text = text
        self.from = from
        self.attachments = attachments
    }
}

/// A reference to a file. The cluster stores the `https` address and never fetches it.
public struct Attachment: Codable, Sendable {
    public var name: String
    public var contentType: String
    public var url: String
    /// True for the placeholder of a redacted file.
    public var redacted: Bool?

    public init(name: String, contentType: String, url: String) {
        self.name = name
        self.contentType = contentType
        self.url = url
    }
}
