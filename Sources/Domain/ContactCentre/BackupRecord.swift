public import Primitives

/// One thing of a backup. What concerns somebody is sealed with a key that a backup keeps apart: a key that is thrown away
/// takes everything with it, however many copies there are.
public struct BackupRecord: Sendable, Equatable {
    public enum Kind: String, Sendable, CaseIterable {
        /// A document of the configuration.
        case document
        /// A chunk of a schema or table, or a table's usage. Since format 24.
        case ruleData
        case customer
        /// Some of what has happened with a customer, the oldest first.
        case journey
        case conversation
        /// Some of the messages of a conversation, the oldest first.
        case transcript
        /// A work item with a worktype. Since format 24.
        case workItem
        /// Some entries of a work item's history, oldest first.
        case workItemHistory
    }

    public let kind: Kind
    /// Of the customer or the conversation; what a document is called.
    public let id: String
    /// With whose key the content is sealed; nil where it concerns nobody: a document, or a conversation that has forgotten.
    public let holder: KeyHolder?
    public let content: [UInt8]

    public init(_ kind: Kind, id: String, holder: KeyHolder? = nil, content: [UInt8]) {
        (self.kind, self.id, self.holder, self.content) = (kind, id, holder, content)
    }
}

/// Where a backup goes on: behind this place in this part of it.
public struct BackupPlace: Sendable, Equatable, WireValue {
    public enum Part: UInt8, Sendable {
        case documents = 0
        case customers = 1
        case conversations = 2
        case ruleData = 3
        case workItems = 4
    }

    public var part: Part
    /// A key; of documents, a version.
    public var after = ""
    /// Within what the entity `after` has put aside: before this time and number.
    var rest: Rest?

    struct Rest: Sendable, Equatable {
        var time: Int64
        var number: UInt64
    }

    public static let start = BackupPlace(.documents)

    init(_ part: Part, after: String = "", rest: Rest? = nil) {
        (self.part, self.after, self.rest) = (part, after, rest)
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
