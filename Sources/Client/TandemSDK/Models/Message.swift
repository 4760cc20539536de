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
}

/// A message to append to a conversation.
public struct NewMessage: Encodable, Sendable {
    public var text: String
    /// Nil means the customer for an integration's token, and the agent for an agent's token.
    public var from: String?
    public var attachments: [Attachment]

    public init(_ text: String, from: String? = nil, attachments: [Attachment] = []) {
        (self.text, self.from, self.attachments) = (text, from, attachments)
    }
}

/// A reference to a file. The cluster stores the `https` address and never fetches it.
public struct Attachment: Codable, Sendable {
    public var name: String
    public var contentType: String
    public var url: String

    public init(name: String, contentType: String, url: String) {
        (self.name, self.contentType, self.url) = (name, contentType, url)
    }
}
