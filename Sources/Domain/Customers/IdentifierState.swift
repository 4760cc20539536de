public import Primitives

/// The index entry from an identifier to the customers who hold it. Each customer is the authority on its identifiers.
///
/// The first candidate for an unheld identifier becomes its holder, even if other nodes resolve it concurrently.
public struct IdentifierState: Entity, Equatable {
    public typealias Command = IdentifierCommand
    public typealias Event = IdentifierEvent
    public struct Soft: Sendable, Equatable {}

    public static var kind: EntityKind { .identifier }
    public static var passivates: Bool { true }
    public static var evictsWhenIdle: Bool { true }
    public static var dueCommand: IdentifierCommand { .holders }
    public static func recoveredCommand(_ shard: ShardID) -> IdentifierCommand { .recovered(shard) }
    public static func freshSoft() -> Soft { Soft() }

    /// The most customers that can share one identifier. With two or more, the identifier alone cannot select one.
    public static let holderLimit = 20
    /// Beyond this limit the oldest mention is dropped, and an erasure no longer finds that conversation.
    public static let mentionLimit = 1_000
    private static let version: UInt8 = 1

    /// Nil if the key is not a valid identifier.
    let identifier: CustomerIdentifier?
    public private(set) var holders: [CustomerID] = []
    /// The anonymous conversations that carried the identifier, oldest first. No journey leads an erasure to them.
    public private(set) var mentions: [ConversationID] = []

    public init(key: String) { identifier = CustomerIdentifier(key) }

    public func nextDue(soft: Soft) -> Instant? { nil }
    /// An unused entry must be deleted, because its key alone is personal data.
    public var isGone: Bool { holders.isEmpty && mentions.isEmpty }
    public var idleDependencies: [EntityID]? { holders.map(\.entity) + mentions.map(\.entity) }

    public func decide(
        _ command: IdentifierCommand, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<IdentifierState> {
        guard let identifier else { return Decision(IdentifierReply([])) }
        let reply = IdentifierReply(holders)
        switch command {
        case .holders: return Decision(reply)
        case .resolve(let candidate):
            guard holders.isEmpty else { return Decision(reply) }
            return Decision(
                IdentifierReply([candidate]), events: [.held(candidate)],
                outgoing: [.logged(CustomerCommand.met(identifier), to: candidate.key)])
        case .hold(let customer):
            let isKnown = holders.contains(customer) || holders.count >= Self.holderLimit
            return Decision(reply, events: isKnown ? [] : [.held(customer)])
        case .letGo(let customer):
            return Decision(reply, events: holders.contains(customer) ? [.letGo(customer)] : [])
        case .mentions: return Decision(IdentifierReply(holders, mentions: mentions))
        case .mention(let conversation, let stands):
            let isChange = mentions.contains(conversation) != stands
            return Decision(reply, events: isChange ? [.mentioned(conversation, stands: stands)] : [])
        case .recovered(let shard):
            // The customers of a shard that lost its log are gone, so the next contact creates a new customer.
            let lost = holders.filter { $0.entity.shard(of: context.shardCount) == shard }
            let gone = mentions.filter { $0.entity.shard(of: context.shardCount) == shard }
            return Decision(reply, events: lost.map { .letGo($0) } + gone.map { .mentioned($0, stands: false) })
        }
    }

    public mutating func apply(_ event: IdentifierEvent, at time: Instant) {
        switch event {
        case .held(let customer): holders.append(customer)
        case .letGo(let customer): holders.removeAll { $0 == customer }
        case .mentioned(let conversation, true): mentions = mentions.suffix(Self.mentionLimit - 1) + [conversation]
        case .mentioned(let conversation, false): mentions.removeAll { $0 == conversation }
        }
    }

    public func encodeState(into writer: inout ByteWriter) {
        writer.write(Self.version)
        writer.write(holders)
        writer.write(mentions)
    }

    public init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        self.init(key: key)
        let version = try reader.read(UInt8.self)
        guard version == Self.version else { throw .unknownTag("version of the \(Self.kind) state", Int(version)) }
        holders = try reader.readList(limit: Self.holderLimit)
        mentions = try reader.readList(limit: Self.mentionLimit)
    }
}

public enum IdentifierCommand: EntityCommand, Equatable {
    case holders
    /// Returns the holders. If there are none, the candidate becomes the holder.
    case resolve(CustomerID)
    // Logged messages from the customer.
    case hold(CustomerID)
    case letGo(CustomerID)
    case recovered(ShardID)
    /// Returns the holders, and the anonymous conversations that carried the identifier.
    case mentions
    /// A logged message from a conversation, which adds or removes its mention.
    case mention(ConversationID, stands: Bool)

    public typealias Reply = IdentifierReply
    public static var kind: EntityKind { .identifier }
    public static var method: UInt16 { 9 }
    public var isRead: Bool { self == .holders || self == .mentions }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .holders: writer.write(UInt8(1))
        case .resolve(let candidate):
            writer.write(UInt8(2))
            writer.write(candidate)
        case .hold(let customer):
            writer.write(UInt8(3))
            writer.write(customer)
        case .letGo(let customer):
            writer.write(UInt8(4))
            writer.write(customer)
        case .recovered(let shard):
            writer.write(UInt8(5))
            writer.write(shard.number)
        case .mentions: writer.write(UInt8(6))
        case .mention(let conversation, let stands):
            writer.write(UInt8(7))
            writer.write(conversation)
            writer.write(stands)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .holders
        case 2: self = .resolve(try reader.read())
        case 3: self = .hold(try reader.read())
        case 4: self = .letGo(try reader.read())
        case 5: self = .recovered(ShardID(try reader.read(UInt32.self)))
        case 6: self = .mentions
        case 7: self = .mention(try reader.read(), stands: try reader.readFlag())
        case let tag: throw .unknownTag("identifier command", Int(tag))
        }
    }
}

public enum IdentifierEvent: WireValue, Equatable {
    case held(CustomerID)
    case letGo(CustomerID)
    case mentioned(ConversationID, stands: Bool)

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .held(let customer):
            writer.write(UInt8(1))
            writer.write(customer)
        case .letGo(let customer):
            writer.write(UInt8(2))
            writer.write(customer)
        case .mentioned(let conversation, let stands):
            writer.write(UInt8(3))
            writer.write(conversation)
            writer.write(stands)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .held(try reader.read())
        case 2: self = .letGo(try reader.read())
        case 3: self = .mentioned(try reader.read(), stands: try reader.readFlag())
        case let tag: throw .unknownTag("identifier event", Int(tag))
        }
    }
}

/// The identifier's holders, earliest first. After a `resolve` there is at least one.
public struct IdentifierReply: EntityMessage, Equatable {
    public let holders: [CustomerID]
    /// Filled only in the reply to `mentions`.
    public let mentions: [ConversationID]

    public init(_ holders: [CustomerID], mentions: [ConversationID] = []) {
        self.holders = holders
        self.mentions = mentions
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(holders)
        writer.write(mentions)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        holders = try reader.readList(limit: IdentifierState.holderLimit)
        mentions = try reader.readList(limit: IdentifierState.mentionLimit)
    }
}
