public import Primitives

/// The requests and messages that a customer entity receives.
public enum CustomerCommand: EntityCommand, Equatable {
    case view
    /// A logged message from a previously unheld identifier, which now resolves to this customer.
    case met(CustomerIdentifier)
    /// If the customer has been written before, replies with it unchanged.
    case create(CustomerProfile, [CustomerIdentifier])
    /// Replaces the whole profile and all identifiers, if `revision` is current.
    case change(revision: UInt64, CustomerProfile, [CustomerIdentifier])
    /// Appends a journey event from a source other than a conversation. The event is already sealed.
    case add(JourneyEvent)
    /// Erases everything. If the person returns, they become a new customer.
    case erase
    /// A logged message from a conversation: its journey events, and their effect on the recent history.
    case tell([JourneyEvent], ContactStep?)
    case recovered(ShardID)
    case due
    /// Merges the given customer into this one. Both are presented as one from now on.
    case merge(CustomerID)
    /// Undoes a merge. The other customer also sends it, as a logged message, if it cannot be merged.
    case unmerge(CustomerID)
    // Logged messages from the primary customer of a merge.
    case join(CustomerID)
    case leave(CustomerID)
    /// Exports the complete state for a backup.
    case copy
    /// Restores the state from a backup. If the customer already exists, replies with it unchanged.
    case restore([UInt8])
    /// Restores archived journey events from a backup.
    case putAside([Archived])
    /// A logged message from an identifier whose reservation has run out. It gets `hold` or `letGo`. Since format 26.
    case confirm(CustomerIdentifier)

    public typealias Reply = CustomerReply
    public static var kind: EntityKind { .customer }
    public static var method: UInt16 { 8 }
    public var isRead: Bool { self == .view || self == .copy }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .view: writer.write(UInt8(1))
        case .met(let identifier):
            writer.write(UInt8(2))
            writer.write(identifier)
        case .create(let profile, let identifiers):
            writer.write(UInt8(3))
            writer.write(profile)
            writer.write(identifiers)
        case .change(let revision, let profile, let identifiers):
            writer.write(UInt8(4))
            writer.writeVariable(revision)
            writer.write(profile)
            writer.write(identifiers)
        case .recovered(let shard):
            writer.write(UInt8(5))
            writer.write(shard.number)
        case .tell(let events, let step):
            writer.write(UInt8(6))
            writer.write(events)
            writer.write(step)
        case .merge(let other):
            writer.write(UInt8(7))
            writer.write(other)
        case .unmerge(let other):
            writer.write(UInt8(8))
            writer.write(other)
        case .join(let primary):
            writer.write(UInt8(9))
            writer.write(primary)
        case .leave(let primary):
            writer.write(UInt8(10))
            writer.write(primary)
        case .add(let event):
            writer.write(UInt8(11))
            writer.write(event)
        case .erase: writer.write(UInt8(12))
        case .due: writer.write(UInt8(13))
        case .copy: writer.write(UInt8(14))
        case .restore(let state):
            writer.write(UInt8(15))
            writer.write(bytes: state)
        case .putAside(let items):
            writer.write(UInt8(16))
            writer.write(items)
        case .confirm(let identifier):
            writer.require(.v26)
            writer.write(UInt8(17))
            writer.write(identifier)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .view
        case 2: self = .met(try reader.read())
        case 3: self = .create(try reader.read(), try reader.readList(limit: CustomerState.identifierLimit))
        case 4:
            self = .change(
                revision: try reader.readVariable(), try reader.read(),
                try reader.readList(limit: CustomerState.identifierLimit))
        case 5: self = .recovered(ShardID(try reader.read(UInt32.self)))
        case 6: self = .tell(try reader.readList(limit: ProtocolLimits.archiveBatch), try reader.readOptional())
        case 7: self = .merge(try reader.read())
        case 8: self = .unmerge(try reader.read())
        case 9: self = .join(try reader.read())
        case 10: self = .leave(try reader.read())
        case 11: self = .add(try reader.read())
        case 12: self = .erase
        case 13: self = .due
        case 14: self = .copy
        case 15: self = .restore(try reader.readBytes())
        case 16: self = .putAside(try reader.readList(limit: ProtocolLimits.archiveBatch))
        case 17: self = .confirm(try reader.read())
        case let tag: throw .unknownTag("customer command", Int(tag))
        }
    }
}

/// The logged changes of a customer.
public enum CustomerEvent: WireValue, Equatable {
    case met(CustomerIdentifier)
    case changed(CustomerProfile, [CustomerIdentifier])
    /// Journey events were added. They are also written to the archive.
    case told([JourneyEvent], ContactStep?)
    case merged(CustomerID)
    case unmerged(CustomerID)
    /// This customer was merged into the given one. Nil means that it is independent again.
    case joined(CustomerID?)
    /// Events with a limited retention have expired.
    case timePassed
    case erased
    /// The state was restored from a backup.
    case restored([UInt8])

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .met(let identifier):
            writer.write(UInt8(1))
            writer.write(identifier)
        case .changed(let profile, let identifiers):
            writer.write(UInt8(2))
            writer.write(profile)
            writer.write(identifiers)
        case .told(let events, let step):
            writer.write(UInt8(3))
            writer.write(events)
            writer.write(step)
        case .merged(let other):
            writer.write(UInt8(4))
            writer.write(other)
        case .unmerged(let other):
            writer.write(UInt8(5))
            writer.write(other)
        case .joined(let primary):
            writer.write(UInt8(6))
            writer.write(primary)
        case .timePassed: writer.write(UInt8(7))
        case .erased: writer.write(UInt8(8))
        case .restored(let state):
            writer.write(UInt8(9))
            writer.write(bytes: state)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .met(try reader.read())
        case 2: self = .changed(try reader.read(), try reader.readList(limit: CustomerState.identifierLimit))
        case 3: self = .told(try reader.readList(limit: ProtocolLimits.archiveBatch), try reader.readOptional())
        case 4: self = .merged(try reader.read())
        case 5: self = .unmerged(try reader.read())
        case 6: self = .joined(try reader.readOptional())
        case 7: self = .timePassed
        case 8: self = .erased
        case 9: self = .restored(try reader.readBytes())
        case let tag: throw .unknownTag("customer event", Int(tag))
        }
    }
}

/// The replies of a customer entity.
public enum CustomerReply: EntityMessage, Equatable {
    case done
    case view(CustomerView)
    case unknown
    /// Another request has changed the customer since it was read. Nothing changed.
    case changedMeanwhile
    /// The customer is merged into the given one. Nothing changed.
    case isMerged(CustomerID)
    /// The limit of merged customers is reached. Nothing changed.
    case crowded
    case copy([UInt8])

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .done: writer.write(UInt8(1))
        case .view(let view):
            writer.write(UInt8(2))
            writer.write(view)
        case .unknown: writer.write(UInt8(3))
        case .changedMeanwhile: writer.write(UInt8(4))
        case .isMerged(let primary):
            writer.write(UInt8(5))
            writer.write(primary)
        case .crowded: writer.write(UInt8(6))
        case .copy(let state):
            writer.write(UInt8(7))
            writer.write(bytes: state)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .done
        case 2: self = .view(try reader.read())
        case 3: self = .unknown
        case 4: self = .changedMeanwhile
        case 5: self = .isMerged(try reader.read())
        case 6: self = .crowded
        case 7: self = .copy(try reader.readBytes())
        case let tag: throw .unknownTag("customer reply", Int(tag))
        }
    }
}
