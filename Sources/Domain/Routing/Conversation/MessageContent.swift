public import Primitives

/// What somebody writes in a conversation (CE18, CE34).
public struct MessageContent: Sendable, Equatable, WireValue {
    public enum Sender: Sendable, Equatable {
        case customer
        case agent(AgentID)
        /// A greeting, an automatic reply, a bot.
        case system

        /// As the API and events call it.
        public var name: String {
            switch self {
            case .customer: "customer"
            case .agent: "agent"
            case .system: "system"
            }
        }

        public var agent: AgentID? { if case .agent(let agent) = self { agent } else { nil } }
    }

    /// A file that lies elsewhere: the cluster never fetches it.
    public struct Attachment: Sendable, Equatable {
        public let name: String
        public let contentType: String
        public let url: String

        public init(name: String, contentType: String, url: String) {
            (self.name, self.contentType, self.url) = (name, contentType, url)
        }
    }

    public static let attachmentLimit = 10

    public let sender: Sender
    public let text: String
    public let attachments: [Attachment]

    public init(from sender: Sender, _ text: String, attachments: [Attachment] = []) {
        (self.sender, self.text, self.attachments) = (sender, text, attachments)
    }

    /// Bytes of all its texts.
    public var size: Int {
        attachments.reduce(text.utf8.count) { $0 + $1.name.utf8.count + $1.contentType.utf8.count + $1.url.utf8.count }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(sender)
        writer.write(text)
        writer.write(attachments)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            from: try reader.read(), try reader.readString(),
            attachments: try reader.readList(limit: Self.attachmentLimit))
    }
}

extension MessageContent.Sender: WireValue {
    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .customer: writer.write(UInt8(0))
        case .agent(let agent):
            writer.write(UInt8(1))
            writer.write(agent)
        case .system: writer.write(UInt8(2))
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 0: self = .customer
        case 1: self = .agent(try reader.read())
        case 2: self = .system
        case let tag: throw .unknownTag("sender of a message", Int(tag))
        }
    }
}

extension MessageContent.Attachment: WireValue {
    public func encode(into writer: inout ByteWriter) {
        writer.write(name)
        writer.write(contentType)
        writer.write(url)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        self.init(name: try reader.readString(), contentType: try reader.readString(), url: try reader.readString())
    }
}
