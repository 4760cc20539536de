public import Primitives

/// An audit trail of accesses to a customer's data, or of supervisors' interventions. Entries go to the archive, and
/// the state is empty.
///
/// It is separate from the customer entity, so that the trail survives the customer's erasure.
public struct AuditState: Entity, Equatable {
    public typealias Command = AuditCommand
    public typealias Event = String
    public struct Soft: Sendable, Equatable {}

    public static var kind: EntityKind { .audit }
    public static var dueCommand: AuditCommand { .due }
    public static func recoveredCommand(_ shard: ShardID) -> AuditCommand { .due }
    public static func freshSoft() -> Soft { Soft() }

    private static let version: UInt8 = 1

    public init(key: String) {}

    public static func id(of customer: CustomerID) -> EntityID { EntityID(.audit, customer.key) }
    /// The trail of all supervisors' interventions. No customer has this name.
    public static var supervision: EntityID { EntityID(.audit, "supervision") }
    /// The trail of the applications' changes of rights, which are encrypted in ``AuditEntry/what``.
    public static var rightsChanges: EntityID { EntityID(.audit, "rights") }
    /// The trail of the applications' decisions that a restore must repeat, which are encrypted too.
    public static var revocations: EntityID { EntityID(.audit, "revocations") }
    /// The trail of the gaps that restored backups had.
    public static var inheritedGaps: EntityID { EntityID(.audit, "gaps") }
    /// The changes of the configuration that came from a backup. The centre archives its own.
    public static var restoredConfigurationChanges: EntityID { EntityID(.audit, "configuration") }
    /// The changes of the cluster that came from a backup. The registry archives its own.
    public static var restoredClusterChanges: EntityID { EntityID(.audit, "cluster") }

    public func nextDue(soft: Soft) -> Instant? { nil }
    public var isGone: Bool { true }

    public func decide(
        _ command: AuditCommand, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<AuditState> {
        switch command {
        case .note(let entry): Decision(AuditReply(), archived: [Archived(at: entry.time, entry.encoded)])
        case .intervene(let intervention):
            Decision(AuditReply(), archived: [Archived(at: intervention.entry.time, intervention.encoded)])
        case .restore(let entries): Decision(AuditReply(), archived: entries)
        case .due: Decision(AuditReply())
        }
    }

    public mutating func apply(_ event: String, at time: Instant) {}

    public func encodeState(into writer: inout ByteWriter) { writer.write(Self.version) }

    public init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        try reader.readStateVersion(of: Self.kind, newest: Self.version)
        self.init(key: key)
    }
}

public enum AuditCommand: EntityCommand, Equatable {
    case note(AuditEntry)
    case due
    /// Only for ``AuditState/supervision``, which takes no other entries.
    case intervene(Intervention)
    /// Archives entries of a backup. Since format 26.
    case restore([Archived])

    public typealias Reply = AuditReply
    public static var kind: EntityKind { .audit }
    public static var method: UInt16 { 12 }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .note(let entry):
            writer.write(UInt8(1))
            writer.write(entry)
        case .due: writer.write(UInt8(2))
        case .intervene(let intervention):
            writer.write(UInt8(3))
            writer.write(intervention)
        case .restore(let entries):
            writer.require(.v26)
            writer.write(UInt8(4))
            writer.write(entries)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .note(try reader.read())
        case 2: self = .due
        case 3: self = .intervene(try reader.read())
        case 4: self = .restore(try reader.readList(limit: ProtocolLimits.archiveBatch))
        case let tag: throw .unknownTag("audit command", Int(tag))
        }
    }
}

/// Confirms that the entry is stored.
public struct AuditReply: EntityMessage, Equatable {
    public init() {}
    public func encode(into writer: inout ByteWriter) {}
    public init(from reader: inout ByteReader) throws(WireError) {}
}

/// An audited action, with its author, time and node.
public struct AuditEntry: Sendable, Equatable, WireValue {
    public let time: Instant
    /// The subject of the token.
    public let who: String
    /// The action, such as `customer.read`.
    public let what: String
    /// The node that received the request.
    public let node: String

    public init(_ what: String, by who: String, on node: NodeID, at time: Instant) {
        self.time = time
        self.who = who
        self.what = what
        self.node = node.name
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(time)
        writer.write(who)
        writer.write(what)
        writer.write(node)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        time = try reader.readInstant()
        who = try reader.readString()
        what = try reader.readString()
        node = try reader.readString()
    }
}
