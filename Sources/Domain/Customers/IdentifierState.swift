public import Primitives

/// Who holds an identifier: an index beside the customers, who say themselves by what they are known.
///
/// Whoever comes first with an identifier that nobody holds is its customer from then on, wherever else somebody asks at the same
/// moment.
public struct IdentifierState: Entity, Equatable {
    public typealias Command = IdentifierCommand
    public typealias Event = IdentifierEvent
    public struct Soft: Sendable, Equatable {}

    public static var kind: EntityKind { .identifier }
    public static var rests: Bool { true }
    public static var dueCommand: IdentifierCommand { .holders }
    public static func recoveredCommand(_ shard: ShardID) -> IdentifierCommand { .recovered(shard) }
    public static func freshSoft() -> Soft { Soft() }

    /// Customers who may share one identifier. Already two of them are told from each other by somebody else.
    public static let holderLimit = 20
    /// Beyond it the oldest mention is let go, and no erasure finds that conversation.
    public static let mentionLimit = 1_000
    private static let version: UInt8 = 1

    /// Nil where no identifier can have this key.
    let identifier: CustomerIdentifier?
    public private(set) var holders: [CustomerID] = []
    /// Conversations that came with it and are nobody's, the oldest first: no journey leads an erasure to them.
    public private(set) var mentions: [ConversationID] = []

    public init(key: String) { identifier = CustomerIdentifier(key) }

    public func nextDue(soft: Soft) -> Instant? { nil }
    /// Its name alone may say whose it was.
    public var isGone: Bool { holders.isEmpty && mentions.isEmpty }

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
            // Customers of a lost shard are gone; who comes next is a new one.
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
    /// Whose it is; the candidate's, if it was nobody's.
    case resolve(CustomerID)
    // From the customer, logged.
    case hold(CustomerID)
    case letGo(CustomerID)
    case recovered(ShardID)
    /// Its holders, and the conversations of nobody that came with it.
    case mentions
    /// From a conversation, logged: it is one of those, or no longer.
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

/// Who holds the identifier, after a `resolve` the candidate at least; the first one has held it for the longest.
public struct IdentifierReply: EntityMessage, Equatable {
    public let holders: [CustomerID]
    /// Only where they were asked for.
    public let mentions: [ConversationID]

    public init(_ holders: [CustomerID], mentions: [ConversationID] = []) {
        (self.holders, self.mentions) = (holders, mentions)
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
