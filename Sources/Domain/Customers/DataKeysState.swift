public import Primitives

/// One customer's keys in the key store, which is a separate Raft group (decision 0032).
///
/// No shard's log, snapshot or archive ever contains them. They are created when data first needs sealing.
public struct DataKeysState: Entity, Equatable {
    public typealias Command = DataKeysCommand
    public typealias Event = DataKeysEvent
    public struct Soft: Sendable, Equatable {}

    public static var kind: EntityKind { .keys }
    public static var passivates: Bool { true }
    public static var dueCommand: DataKeysCommand { .due }
    /// Keys depend on no shard, and expire only under a retention permit.
    public static func recoveredCommand(_ shard: ShardID) -> DataKeysCommand { .view }
    public static func freshSoft() -> Soft { Soft() }
    public static func id(of customer: CustomerID) -> EntityID { EntityID(.keys, customer.key) }

    private static let version: UInt8 = 1

    public private(set) var keys = CustomerKeys()

    public init(key: String) {}

    /// The next expiry of a term key.
    public func nextDue(soft: Soft) -> Instant? { keys.terms.first?.end }
    public var isGone: Bool { keys.lasting.isEmpty }

    public func decide(
        _ command: DataKeysCommand, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<DataKeysState> {
        var (after, events) = (self, [DataKeysEvent]())
        func log(_ event: DataKeysEvent) {
            events.append(event)
            after.apply(event, at: context.now)
        }
        switch command {
        case .view: break
        case .make(let time, let until):
            if isGone { log(.made(CustomerKeys(lasting: context.sealer.newKey()))) }
            if let end = after.keys.missingTermEnd(from: time, until: until), end > context.now {
                log(.termBegun(context.sealer.newKey(), until: end))
            }
        case .restore(let keys): if isGone, keys.canSeal { log(.made(keys)) }
        case .due: if nextDue(soft: soft).map({ $0 <= context.now }) ?? false { log(.timePassed) }
        case .erase: if !isGone { log(.erased) }
        }
        return Decision(after.keys, events: events, after: after)
    }

    public mutating func apply(_ event: DataKeysEvent, at time: Instant) {
        switch event {
        case .made(let keys): self.keys = keys
        case .termBegun(let key, let end): keys.begin(key, until: end)
        case .timePassed: keys.pass(to: time)
        case .erased: keys = CustomerKeys()
        }
    }

    public func encodeState(into writer: inout ByteWriter) {
        writer.write(Self.version)
        writer.write(keys)
    }

    public init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        try reader.readStateVersion(of: Self.kind, newest: Self.version)
        keys = try reader.read()
    }
}

/// Every command replies with the resulting keys. None may carry a ``RequestKey``, because the reply would be cached.
public enum DataKeysCommand: EntityCommand, Equatable {
    case view
    /// Creates the permanent key, and the term key for data from `from` that is retained until `until`, if missing.
    case make(from: Instant, until: Instant?)
    /// Restores keys from the backups' key file. Existing keys are not replaced.
    case restore(CustomerKeys)
    case due
    case erase

    public typealias Reply = CustomerKeys
    public static var kind: EntityKind { .keys }
    public static var method: UInt16 { 13 }
    public var isRead: Bool { self == .view }
    public var isRepeatable: Bool { true }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .view: writer.write(UInt8(1))
        case .make(let time, let until):
            writer.write(UInt8(2))
            writer.write(time)
            writer.write(until)
        case .restore(let keys):
            writer.write(UInt8(3))
            writer.write(keys)
        case .due: writer.write(UInt8(4))
        case .erase: writer.write(UInt8(5))
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .view
        case 2: self = .make(from: try reader.readInstant(), until: try reader.readOptional())
        case 3: self = .restore(try reader.read())
        case 4: self = .due
        case 5: self = .erase
        case let tag: throw .unknownTag("keys command", Int(tag))
        }
    }
}

public enum DataKeysEvent: WireValue, Equatable {
    case made(CustomerKeys)
    /// A term key was created, for data that is archived from now on and retained until about this time.
    case termBegun([UInt8], until: Instant)
    /// Expired term keys were deleted.
    case timePassed
    case erased

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .made(let keys):
            writer.write(UInt8(1))
            writer.write(keys)
        case .termBegun(let key, let end):
            writer.write(UInt8(2))
            writer.write(bytes: key)
            writer.write(end)
        case .timePassed: writer.write(UInt8(3))
        case .erased: writer.write(UInt8(4))
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .made(try reader.read())
        case 2: self = .termBegun(try reader.readBytes(), until: try reader.readInstant())
        case 3: self = .timePassed
        case 4: self = .erased
        case let tag: throw .unknownTag("keys event", Int(tag))
        }
    }
}
