public import Primitives

/// One record of a backup.
///
/// Personal data is sealed with a key that the backup stores separately. Destroying that key makes every copy of the
/// record unreadable.
public struct BackupRecord: Sendable, Equatable {
    public enum Kind: String, Sendable, CaseIterable {
        /// A document of the configuration.
        case document
        /// A chunk of a schema or table, or a table's usage. Since format 24.
        case ruleData
        case customer
        /// A part of a customer's journey, oldest first.
        case journey
        case conversation
        /// A part of a conversation's messages, oldest first.
        case transcript
        /// A work item with a worktype. Since format 24.
        case workItem
        /// Some entries of a work item's history, oldest first.
        case workItemHistory
        /// One redaction of a conversation. Since format 25.
        case redaction
        /// Some entries of an audit trail, oldest first. Since format 26.
        case audit
    }

    public let kind: Kind
    /// The id of the customer or conversation, or the name of the document or audit trail.
    public let id: String
    /// The holder of the key that seals the content. Nil if there is no personal data, as in a document or an erased
    /// conversation.
    public let holder: KeyHolder?
    public let content: [UInt8]

    public init(_ kind: Kind, id: String, holder: KeyHolder? = nil, content: [UInt8]) {
        self.kind = kind
        self.id = id
        self.holder = holder
        self.content = content
    }
}

/// The cursor of a backup: the next page starts after this position.
public struct BackupPlace: Sendable, Equatable, WireValue {
    public enum Part: UInt8, Sendable {
        case documents = 0
        case customers = 1
        case conversations = 2
        case ruleData = 3
        case workItems = 4
        case audit = 5
    }

    public var part: Part
    /// An entity's key, or a configuration version in the `documents` part.
    public var after = ""
    /// The position in the archive of the entity `after`. The next page has the entries before this time and number,
    /// or in the `audit` part those after it.
    var rest: Rest?

    struct Rest: Sendable, Equatable {
        var time: Int64
        var number: UInt64
    }

    public static let start = BackupPlace(.documents)

    init(_ part: Part, after: String = "", rest: Rest? = nil) {
        self.part = part
        self.after = after
        self.rest = rest
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(part.rawValue)
        writer.write(rest != nil)
        writer.write(rest?.time ?? 0)
        writer.write(rest?.number ?? 0)
        writer.write(raw: Array(after.utf8))
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        let tag = try reader.read(UInt8.self)
        guard let part = Part(rawValue: tag) else { throw .unknownTag("part of a backup", Int(tag)) }
        let isWithin = try reader.readFlag()
        let rest = Rest(time: try reader.read(Int64.self), number: try reader.read(UInt64.self))
        self.init(part, after: String(decoding: reader.readRest(), as: UTF8.self), rest: isWithin ? rest : nil)
    }
}
