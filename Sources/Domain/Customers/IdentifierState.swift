public import Primitives

/// The index entry from an identifier to the customers who hold it. Each customer is the authority on its identifiers.
///
/// The first candidate for an unheld identifier becomes its holder, even if other nodes resolve it concurrently.
/// A write of a customer reserves the identifier first, which makes the customer a holder until it confirms or denies.
public struct IdentifierState: Entity, Equatable {
    public typealias Command = IdentifierCommand
    public typealias Event = IdentifierEvent
    public struct Soft: Sendable, Equatable {}

    public static var kind: EntityKind { .identifier }
    public static var passivates: Bool { true }
    public static var evictsWhenIdle: Bool { true }
    public static var dueCommand: IdentifierCommand { .due }
    public static func recoveredCommand(_ shard: ShardID) -> IdentifierCommand { .recovered(shard) }
    public static func freshSoft() -> Soft { Soft() }

    /// The most holders that a look-up returns, and that are stored before format 26. With two or more, the identifier
    /// alone cannot select one.
    public static let lookUpLimit = 20
    /// The most customers that writes can give one identifier.
    public static let sharerLimit = 10_000
    /// The most holders that are stored. Concurrent writes and earlier releases' data can exceed ``sharerLimit``.
    public static let holderLimit = 12_000
    /// Beyond this limit the oldest mention is dropped, and only the shards' indexes lead to that conversation.
    public static let mentionLimit = 1_000
    /// After this time the customer is asked whether the write has happened.
    public static let reservationTime = TimeSpan.seconds(15)
    /// Version 2 (format 26) ends with the reservations, and is used while there are any.
    private static let version: UInt8 = 2

    /// Nil if the key is not a valid identifier.
    let identifier: CustomerIdentifier?
    public private(set) var holders: [CustomerID] = []
    /// The anonymous conversations that carried the identifier, oldest first. No journey leads an erasure to them.
    public private(set) var mentions: [ConversationID] = []
    /// The holders who have not confirmed yet, with the times at which to ask them.
    private var reservations: [CustomerID: Instant] = [:]

    public init(key: String) { identifier = CustomerIdentifier(key) }

    public func nextDue(soft: Soft) -> Instant? { reservations.values.min() }
    /// An unused entry must be deleted, because its key alone is personal data.
    public var isGone: Bool { holders.isEmpty && mentions.isEmpty }
    public var idleDependencies: [EntityID]? {
        reservations.isEmpty ? holders.map(\.entity) + mentions.map(\.entity) : nil
    }

    public func decide(
        _ command: IdentifierCommand, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<IdentifierState> {
        guard let identifier else { return Decision(IdentifierReply([])) }
        let reply = IdentifierReply(Array(holders.prefix(Self.lookUpLimit)))
        switch command {
        case .holders: return Decision(reply)
        case .resolve(let candidate):
            guard holders.isEmpty else { return Decision(reply) }
            return Decision(
                IdentifierReply([candidate]), events: [.held(candidate)],
                outgoing: [.logged(CustomerCommand.met(identifier), to: candidate.key)])
        case .reserve(let customer, let isExclusive):
            let others = holders.filter { $0 != customer }
            // For a holder without a reservation a `letGo` may be in flight, which would end a new one.
            let mayLeave = holders.contains(customer) && reservations[customer] == nil
            let first = Array(others.prefix(Self.lookUpLimit))
            guard !mayLeave, others.count < (isExclusive ? 1 : Self.holderLimit) else {
                return Decision(IdentifierReply(first))
            }
            return Decision(IdentifierReply(first + [customer]), events: [.reserved(customer)])
        case .cancel(let customer):
            return Decision(reply, events: reservations[customer] == nil ? [] : [.letGo(customer)])
        case .due:
            let overdue = holders.filter { reservations[$0].map { $0 <= context.now } ?? false }
            return Decision(
                reply, events: overdue.map { .reservationEnded($0) },
                outgoing: overdue.map { .logged(CustomerCommand.confirm(identifier), to: $0.key) })
        case .hold(let customer):
            if reservations[customer] != nil { return Decision(reply, events: [.reservationEnded(customer)]) }
            let limit = context.format >= .v26 ? Self.holderLimit : Self.lookUpLimit
            let isKnown = holders.contains(customer) || holders.count >= limit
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
        case .reserved(let customer):
            if !holders.contains(customer) { holders.append(customer) }
            reservations[customer] = time + Self.reservationTime
        case .reservationEnded(let customer): reservations[customer] = nil
        case .letGo(let customer):
            holders.removeAll { $0 == customer }
            reservations[customer] = nil
        case .mentioned(let conversation, true): mentions = mentions.suffix(Self.mentionLimit - 1) + [conversation]
        case .mentioned(let conversation, false): mentions.removeAll { $0 == conversation }
        }
    }

    public func encodeState(into writer: inout ByteWriter) {
        writer.write(reservations.isEmpty ? 1 : Self.version)
        writer.write(holders)
        writer.write(mentions)
        if holders.count > Self.lookUpLimit { writer.require(.v26) }
        guard !reservations.isEmpty else { return }
        writer.require(.v26)
        for holder in holders { writer.write(reservations[holder]) }
    }

    public init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        self.init(key: key)
        let version = try reader.readStateVersion(of: Self.kind, newest: Self.version)
        holders = try reader.readList(limit: Self.holderLimit)
        mentions = try reader.readList(limit: Self.mentionLimit)
        for holder in holders where version > 1 { reservations[holder] = try reader.readOptional() }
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
    /// Returns all holders, and the anonymous conversations that carried the identifier.
    case mentions
    /// A logged message from a conversation, which adds or removes its mention.
    case mention(ConversationID, stands: Bool)
    /// Makes the customer a holder ahead of its write. Since format 26, like the next two.
    /// The reply has the other holders, and the customer if it succeeds. An exclusive one needs to be the only holder.
    case reserve(CustomerID, isExclusive: Bool)
    /// Undoes a reservation that the customer has not confirmed.
    case cancel(CustomerID)
    case due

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
        case .reserve(let customer, let isExclusive):
            writer.require(.v26)
            writer.write(UInt8(8))
            writer.write(customer)
            writer.write(isExclusive)
        case .cancel(let customer):
            writer.require(.v26)
            writer.write(UInt8(9))
            writer.write(customer)
        case .due:
            writer.require(.v26)
            writer.write(UInt8(10))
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
        case 8: self = .reserve(try reader.read(), isExclusive: try reader.readFlag())
        case 9: self = .cancel(try reader.read())
        case 10: self = .due
        case let tag: throw .unknownTag("identifier command", Int(tag))
        }
    }
}

public enum IdentifierEvent: WireValue, Equatable {
    case held(CustomerID)
    case letGo(CustomerID)
    case mentioned(ConversationID, stands: Bool)
    // Since format 26.
    case reserved(CustomerID)
    /// The customer stays a holder.
    case reservationEnded(CustomerID)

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
        case .reserved(let customer):
            writer.require(.v26)
            writer.write(UInt8(4))
            writer.write(customer)
        case .reservationEnded(let customer):
            writer.require(.v26)
            writer.write(UInt8(5))
            writer.write(customer)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .held(try reader.read())
        case 2: self = .letGo(try reader.read())
        case 3: self = .mentioned(try reader.read(), stands: try reader.readFlag())
        case 4: self = .reserved(try reader.read())
        case 5: self = .reservationEnded(try reader.read())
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
