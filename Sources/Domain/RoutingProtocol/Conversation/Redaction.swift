public import Primitives

/// The permanent removal of one part of a conversation. It holds nothing of the removed content.
public struct Redaction: Sendable, Equatable, WireValue {  // wire: since=25
    public enum Part: Sendable, Equatable, WireValue {  // wire: since=25
        /// A message's text, buttons, cards and files.
        case message(UInt64)  // wire: tag=0 0.as=varint
        /// One file of a message, by its position from 0.
        case file(UInt64, index: UInt8)  // wire: tag=1 0.as=varint
        /// Some Unicode scalars of a message's text.
        case span(UInt64, start: UInt32, length: UInt32)  // wire: tag=2 0.as=varint
        /// Something that an application stores, such as a note. The cluster only remembers its name.
        case record(String)  // wire: tag=3
        /// A message's text, buttons and cards. Its files stay.
        case text(UInt64)  // wire: tag=4 0.as=varint

        /// The number of its message.
        public var number: UInt64? {
            switch self {
            case .message(let number), .file(let number, _), .span(let number, _, _), .text(let number): number
            case .record: nil
            }
        }

        /// The API's name for a part that is all or some of a message's text.
        public var only: String? {
            switch self {
            case .text: "text"
            case .span: "passage"
            case .message, .file, .record: nil
            }
        }

        /// Its description in events and in the audit.
        public var noticeFields: [Notice.Pair] {
            switch self {
            case .message(let number), .span(let number, _, _), .text(let number):
                [.init("number", .number(Double(number)))] + (only.map { [.init("only", .text($0))] } ?? [])
            case .file(let number, let index):
                [.init("number", .number(Double(number))), .init("file", .number(Double(index)))]
            case .record(let name): [.init("record", .text(name))]
            }
        }
    }

    /// For one conversation.
    public static let limit = 1_000
    public static let placeholder = "[Redacted]"

    public let part: Part
    public let time: Instant

    public init(_ part: Part, at time: Instant) {
        self.part = part
        self.time = time
    }
}

/// The steps of a redaction. Archives are never rewritten, so the messages are archived again under a new key, without
/// the redacted parts, and the old key is then deleted.
public enum RedactionCommand: Sendable, Equatable, WireValue {  // wire: since=25
    /// Hides the part from readers at once, and starts the copy. Replies with the view.
    case begin(Redaction.Part)  // wire: tag=0
    /// Repeats a redaction in a conversation that was restored from an older backup. `created` tells that conversation
    /// from a later one with the same id.
    case restore(Redaction, created: Instant)  // wire: tag=1
    /// Copies the next archive items, newest first. It is ignored unless `progress` is current.
    // wire: tag=2 0.limit=ProtocolLimits.archiveBatch
    case copy([Archived], progress: Resealing.Progress?, isLast: Bool)
}

public enum RedactionEvent: Sendable, Equatable, WireValue {  // wire: since=25
    /// Has a new key if the part is in the archive.
    case added(Redaction, key: [UInt8]?)  // wire: tag=0
    /// The messages from this number on are archived under the new key.
    case copied(from: UInt64)  // wire: tag=1 from.as=varint
    /// The new key has replaced the old one.
    case finished  // wire: tag=2
}

/// The copy of a transcript that is being archived under a new key.
public struct Resealing: Sendable, Equatable, WireValue {  // wire: since=25
    public struct Progress: Sendable, Equatable, WireValue {  // wire: since=25
        /// The number of redactions when the copy began. A further one restarts it.
        public let round: UInt32
        /// The lowest number that has been copied. New messages are archived under both keys.
        public internal(set) var lowest: UInt64  // wire: as=varint
    }

    let key: [UInt8]
    public internal(set) var progress: Progress
}

extension MessageContent.Attachment {
    private static let redactedType = "application/x-redacted"

    public var isRedacted: Bool { contentType == Self.redactedType }

    /// An address that can never resolve stays, because it tells an application which of its files to delete.
    fileprivate var redacted: Self {
        let host = url.split(separator: "/").dropFirst().first ?? ""
        let isReference = host.utf8.reversed().starts(with: ".invalid".utf8.reversed())
        return Self(
            name: "Redacted file", contentType: Self.redactedType, url: isReference ? url : "https://redacted.invalid/")
    }
}

extension MessageContent {
    /// Repeating it changes nothing.
    func without(_ part: Redaction.Part) -> MessageContent {
        var text = text
        var attachments = attachments
        switch part {
        case .record: return self
        case .message: return Self(from: sender, Redaction.placeholder, attachments: attachments.map(\.redacted))
        case .text: return Self(from: sender, Redaction.placeholder, attachments: attachments)
        case .file(_, let index):
            if Int(index) < attachments.count { attachments[Int(index)] = attachments[Int(index)].redacted }
        case .span(_, let start, let length):
            let hidden = Int(start)..<Int(start) + Int(length)
            let scalars = text.unicodeScalars.enumerated().map { hidden.contains($0) && $1 != "\n" ? "•" : $1 }
            text = String(String.UnicodeScalarView(scalars))
        }
        var changed = Self(from: sender, text, attachments: attachments)
        changed.quickReplies = quickReplies
        changed.cards = cards
        changed.choice = choice
        return changed
    }
}
