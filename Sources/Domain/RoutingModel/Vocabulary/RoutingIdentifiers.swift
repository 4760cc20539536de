public import Primitives

/// The id of a queue, as given in the configuration.
public struct QueueID: Sendable, Hashable, Comparable, WireValue, CustomStringConvertible {
    public let key: String
    public init(_ key: String) { self.key = key }
    public var description: String { key }
    /// The entity with this id.
    public var entity: EntityID { EntityID(.queue, key) }
    public static func < (left: Self, right: Self) -> Bool { left.key < right.key }
    public func _rawHashValue(seed: Int) -> Int { TableHash.of(key, seed: seed) }
    public func encode(into writer: inout ByteWriter) { writer.write(key) }
    public init(from reader: inout ByteReader) throws(WireError) { key = try reader.readString() }
}

/// The id of an agent, as given in the configuration.
public struct AgentID: Sendable, Hashable, Comparable, WireValue, CustomStringConvertible {
    public let key: String
    public init(_ key: String) { self.key = key }
    public var description: String { key }
    /// The entity with this id.
    public var entity: EntityID { EntityID(.agent, key) }
    public static func < (left: Self, right: Self) -> Bool { left.key < right.key }
    public func _rawHashValue(seed: Int) -> Int { TableHash.of(key, seed: seed) }
    public func encode(into writer: inout ByteWriter) { writer.write(key) }
    public init(from reader: inout ByteReader) throws(WireError) { key = try reader.readString() }
}

/// The id of a conversation, derived from the idempotency key of the request that created it.
public struct ConversationID: Sendable, Hashable, Comparable, WireValue, CustomStringConvertible {
    public let compactKey: EntityKey
    public init(_ key: String) { compactKey = EntityKey(key) }
    /// See `EntityKey.text` for its cost.
    public var key: String { compactKey.text }
    public var description: String { key }
    /// The entity with this id.
    public var entity: EntityID { EntityID(isTypedWorkItem ? .workItem : .conversation, compactKey: compactKey) }
    /// Whether it names a work item with a worktype: `w-` and 26 more characters.
    public var isTypedWorkItem: Bool { compactKey.hasIDPrefix(UInt8(ascii: "w")) }
    public static func < (left: Self, right: Self) -> Bool { left.compactKey < right.compactKey }
    public func _rawHashValue(seed: Int) -> Int { compactKey._rawHashValue(seed: seed) }
    public func encode(into writer: inout ByteWriter) { writer.write(compactKey) }
    public init(from reader: inout ByteReader) throws(WireError) { compactKey = try reader.read() }
}

/// The id of a thread. It does not reveal the customer.
public struct ThreadID: Sendable, Hashable, WireValue, CustomStringConvertible {
    public let key: String
    public init(_ key: String) { self.key = key }
    public var description: String { key }
    /// The entity with this id.
    public var entity: EntityID { EntityID(.thread, key) }
    public func encode(into writer: inout ByteWriter) { writer.write(key) }
    public init(from reader: inout ByteReader) throws(WireError) { key = try reader.readString() }
}

/// One stay of a conversation in exactly one queue. Numbers only increase, so a closed ticket never returns.
public struct Ticket: Sendable, Hashable, Comparable, WireValue, CustomStringConvertible {
    public let conversation: ConversationID
    /// n of the protocol, from 1.
    public let number: UInt32

    public init(_ conversation: ConversationID, _ number: UInt32) {
        self.conversation = conversation
        self.number = number
    }

    public var description: String { "\(conversation).\(number)" }

    public static func < (left: Ticket, right: Ticket) -> Bool {
        left.conversation == right.conversation
            ? left.number < right.number : left.conversation < right.conversation
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(conversation)
        writer.writeVariable(UInt64(number))
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        conversation = try reader.read(ConversationID.self)
        number = UInt32(truncatingIfNeeded: try reader.readVariable())
    }
}
