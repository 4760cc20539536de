public import Primitives

/// An index entry that names the conversation for a customer's next message on one channel.
///
/// The conversation itself decides whether it continues (docs/design/routing-semantics.md, section 5).
public struct ThreadState: Entity, Equatable {
    public typealias Command = ThreadCommand
    public typealias Event = ThreadEvent
    public struct Soft: Sendable, Equatable {}

    public static var kind: EntityKind { .thread }
    public static var passivates: Bool { true }
    public static var evictsWhenIdle: Bool { true }
    public static var dueCommand: ThreadCommand { .current }
    public static func recoveredCommand(_ shard: ShardID) -> ThreadCommand { .recovered(shard) }
    public static func freshSoft() -> Soft { Soft() }

    private static let version: UInt8 = 1

    public let id: ThreadID
    public private(set) var conversation: ConversationID?

    public init(key: String) { id = ThreadID(key) }

    public func nextDue(soft: Soft) -> Instant? { nil }
    public var isGone: Bool { conversation == nil }
    public var idleDependencies: [EntityID]? { conversation.map { [$0.entity] } }

    public func decide(
        _ command: ThreadCommand, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<ThreadState> {
        switch command {
        case .current: return Decision(ThreadReply(conversation))
        case .begin(let new, let over):
            // Another request was first.
            guard conversation == nil || conversation == over else { return Decision(ThreadReply(conversation)) }
            return Decision(ThreadReply(new), events: conversation == new ? [] : [.begun(new)])
        case .letGo(let old): return Decision(ThreadReply(nil), events: conversation == old ? [.letGo] : [])
        case .recovered(let shard):
            let isLost = conversation?.entity.shard(of: context.shardCount) == shard
            return Decision(ThreadReply(nil), events: isLost ? [.letGo] : [])
        }
    }

    public mutating func apply(_ event: ThreadEvent, at time: Instant) {
        switch event {
        case .begun(let new): conversation = new
        case .letGo: conversation = nil
        }
    }

    public func encodeState(into writer: inout ByteWriter) {
        writer.write(Self.version)
        writer.write(conversation)
    }

    public init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        self.init(key: key)
        let version = try reader.read(UInt8.self)
        guard version == Self.version else { throw .unknownTag("version of the \(Self.kind) state", Int(version)) }
        conversation = try reader.readOptional()
    }
}

public enum ThreadCommand: EntityCommand, Equatable {  // wire: since=23
    case current  // wire: tag=1
    /// Points the thread to this conversation, unless it has another one. `instead` names an ended one to replace.
    case begin(ConversationID, instead: ConversationID?)  // wire: tag=2
    /// A logged message from the conversation, which has been erased.
    case letGo(ConversationID)  // wire: tag=3
    case recovered(ShardID)  // wire: tag=4

    public typealias Reply = ThreadReply
    public static var kind: EntityKind { .thread }
    public static var method: UInt16 { 11 }
    public var isRead: Bool { self == .current }
}

public enum ThreadEvent: WireValue, Equatable {  // wire: since=23
    case begun(ConversationID)  // wire: tag=1
    case letGo  // wire: tag=2
}

/// The thread's conversation. After a `begin` it is never nil.
public struct ThreadReply: EntityMessage, Equatable {  // wire: since=23
    public let conversation: ConversationID?

    public init(_ conversation: ConversationID?) { self.conversation = conversation }
}
