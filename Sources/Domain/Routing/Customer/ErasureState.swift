public import Primitives

/// A wish to forget customers, and how far that is.
public struct Erasure: Sendable, Equatable, WireValue {
    public enum Stage: UInt8, Sendable, CustomStringConvertible {
        /// What entities know of them is being taken away.
        case erasing = 0
        /// No entity knows them; what disks hold from before is being removed. A late word of a conversation may bring one back:
        /// then this begins anew.
        case purging = 1
        /// No node has anything, but the file of keys that goes with the backups was read before entities had forgotten, and may open them.
        case awaitingBackup = 3
        case done = 2

        public var description: String {
            switch self {
            case .erasing: "erasing"
            case .purging: "purging"
            case .awaitingBackup: "awaitingBackup"
            case .done: "done"
            }
        }

        /// Whether nodes have still something to do.
        fileprivate var isPending: Bool { self == .erasing || self == .purging }
    }

    public static let customerLimit = CustomerState.mergedLimit + 1

    public let number: UInt64
    public let customers: [CustomerID]
    public let asked: Instant
    public fileprivate(set) var stage = Stage.erasing
    /// Conversations with them that go on: they are waited for.
    public fileprivate(set) var openConversations: UInt64 = 0
    /// When the last stage began.
    public fileprivate(set) var changed: Instant
    /// A stage that began later has a higher one, in the whole list.
    public fileprivate(set) var step: UInt64

    fileprivate init(_ number: UInt64, _ customers: [CustomerID], at time: Instant) {
        (self.number, self.customers, asked, changed, step) = (number, customers, time, time, number)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeVariable(number)
        writer.write(customers)
        writer.write(asked)
        writer.write(stage.rawValue)
        writer.writeVariable(openConversations)
        writer.write(changed)
        writer.writeVariable(step)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        number = try reader.readVariable()
        customers = try reader.readList(limit: Self.customerLimit)
        asked = try reader.readInstant()
        stage = try readCase(Stage.self, from: &reader)
        openConversations = try reader.readVariable()
        changed = try reader.readInstant()
        step = try reader.readVariable()
    }
}

/// All erasures of the cluster, so that none is forgotten with the node that was asked.
public struct ErasureState: Entity, Equatable {
    public typealias Command = ErasureCommand
    public typealias Event = ErasureEvent
    public struct Soft: Sendable, Equatable {}

    public static var kind: EntityKind { .erasures }
    public static var dueCommand: ErasureCommand { .pending }
    public static func recoveredCommand(_ shard: ShardID) -> ErasureCommand { .pending }
    public static func freshSoft() -> Soft { Soft() }
    /// There is one list.
    public static let id = EntityID(.erasures, "all")
    /// Erasures under way at once.
    public static let pendingLimit = 5_000
    /// Of those with which the nodes are through, the last ones.
    private static let limits: [Erasure.Stage: Int] = [.awaitingBackup: 10_000, .done: 1_000]
    fileprivate static let limit = pendingLimit + limits.values.reduce(0, +)
    private static let version: UInt8 = 1

    /// The last number that was given, to an erasure or to a stage of one.
    private var last: UInt64 = 0
    /// In the order in which they were asked for.
    private var erasures: [Erasure] = []
    /// Whose entities had not forgotten by this number may be in the backups' file of keys; nil: there is no such file.
    private var backedUp: UInt64?

    public init(key: String) {}

    public func nextDue(soft: Soft) -> Instant? { nil }

    private var pending: [Erasure] { erasures.filter(\.stage.isPending) }

    public func decide(
        _ command: ErasureCommand, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<ErasureState> {
        switch command {
        case .pending: return Decision(ErasureReply(pending))
        case .find(let number): return Decision(ErasureReply(erasures.filter { $0.number == number }))
        case .ask(let customers):
            if let known = pending.first(where: { $0.customers == customers }) {
                return Decision(ErasureReply([known]))
            }
            guard pending.count < Self.pendingLimit else { return Decision(ErasureReply([])) }
            let next = Erasure(last + 1, customers, at: context.now)
            return Decision(ErasureReply([next]), events: [.asked(customers)])
        case .note(let number, let stage, let open):
            guard let known = pending.first(where: { $0.number == number }),
                known.stage != stage || known.openConversations != open
            else { return Decision(ErasureReply([])) }
            return Decision(ErasureReply([]), events: [.noted(number, stage, openConversations: open)])
        case .readKeys:
            return Decision(ErasureReply(erasures, last: last), events: backedUp == nil ? [.backedUp(last)] : [])
        case .wroteKeys(let number):
            guard let backedUp, backedUp <= number, number <= last else { return Decision(ErasureReply([])) }
            return Decision(ErasureReply([], last: number), events: number == backedUp ? [] : [.backedUp(number)])
        }
    }

    public mutating func apply(_ event: ErasureEvent, at time: Instant) {
        switch event {
        case .asked(let customers):
            last += 1
            erasures.append(Erasure(last, customers, at: time))
        case .noted(let number, let stage, let open):
            guard let place = erasures.firstIndex(where: { $0.number == number }) else { return }
            // Not by the wish: until purging begins, more conversations may turn out to be theirs.
            let isInBackups = erasures[place].step > backedUp ?? .max
            begin(stage == .done && isInBackups ? .awaitingBackup : stage, at: place, time)
            erasures[place].openConversations = open
        case .backedUp(let number):
            backedUp = number
            for place in erasures.indices where erasures[place].stage == .awaitingBackup {
                if erasures[place].step <= number { begin(.done, at: place, time) }
            }
        }
        for (stage, limit) in Self.limits where erasures.count > limit {
            let oldest = Set(erasures.filter { $0.stage == stage }.dropLast(limit).map(\.number))
            erasures.removeAll { oldest.contains($0.number) }
        }
    }

    private mutating func begin(_ stage: Erasure.Stage, at place: Int, _ time: Instant) {
        guard erasures[place].stage != stage else { return }
        last += 1
        (erasures[place].stage, erasures[place].changed, erasures[place].step) = (stage, time, last)
    }

    public func encodeState(into writer: inout ByteWriter) {
        writer.write(Self.version)
        writer.writeVariable(last)
        writer.write(erasures)
        writer.write(optional: backedUp)
    }

    public init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        try reader.readStateVersion(of: Self.kind, newest: Self.version)
        last = try reader.readVariable()
        erasures = try reader.readList(limit: Self.limit)
        backedUp = try reader.readOptionalNumber()
    }
}

public enum ErasureCommand: EntityCommand, Equatable {
    /// Those for which nodes have still something to do.
    case pending
    case find(UInt64)
    /// Answered with the one that is under way, where the same was asked before; with none where too many are.
    case ask([CustomerID])
    /// How far the nodes are with one.
    case note(UInt64, Erasure.Stage, openConversations: UInt64)
    /// Keys are about to leave the cluster, or have come from outside; answered with all erasures, and the last number that was given.
    case readKeys
    /// The keys that were read at this number have taken the place of all older ones. Answered with no number where newer ones
    /// were written before: the file may have lost them.
    case wroteKeys(UInt64)

    public typealias Reply = ErasureReply
    public static var kind: EntityKind { .erasures }
    public static var method: UInt16 { 10 }
    public var isRead: Bool {
        switch self {
        case .pending, .find: true
        case .ask, .note, .readKeys, .wroteKeys: false
        }
    }
    public var isRepeatable: Bool { isRead || self == .readKeys }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .pending: writer.write(UInt8(1))
        case .find(let number):
            writer.write(UInt8(2))
            writer.writeVariable(number)
        case .ask(let customers):
            writer.write(UInt8(3))
            writer.write(customers)
        case .note(let number, let stage, let open):
            writer.write(UInt8(4))
            writer.writeVariable(number)
            writer.write(stage.rawValue)
            writer.writeVariable(open)
        case .readKeys: writer.write(UInt8(5))
        case .wroteKeys(let number):
            writer.write(UInt8(6))
            writer.writeVariable(number)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .pending
        case 2: self = .find(try reader.readVariable())
        case 3: self = .ask(try reader.readList(limit: Erasure.customerLimit))
        case 4:
            self = .note(
                try reader.readVariable(), try readCase(Erasure.Stage.self, from: &reader),
                openConversations: try reader.readVariable())
        case 5: self = .readKeys
        case 6: self = .wroteKeys(try reader.readVariable())
        case let tag: throw .unknownTag("erasure command", Int(tag))
        }
    }
}

public enum ErasureEvent: WireValue, Equatable {
    case asked([CustomerID])
    case noted(UInt64, Erasure.Stage, openConversations: UInt64)
    /// The backups' file of keys has nobody whose entities had forgotten by this number, and may have anybody else.
    case backedUp(UInt64)

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .asked(let customers):
            writer.write(UInt8(1))
            writer.write(customers)
        case .noted(let number, let stage, let open):
            writer.write(UInt8(2))
            writer.writeVariable(number)
            writer.write(stage.rawValue)
            writer.writeVariable(open)
        case .backedUp(let number):
            writer.write(UInt8(3))
            writer.writeVariable(number)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .asked(try reader.readList(limit: Erasure.customerLimit))
        case 2:
            self = .noted(
                try reader.readVariable(), try readCase(Erasure.Stage.self, from: &reader),
                openConversations: try reader.readVariable())
        case 3: self = .backedUp(try reader.readVariable())
        case let tag: throw .unknownTag("erasure event", Int(tag))
        }
    }
}

public struct ErasureReply: EntityMessage, Equatable {
    public let erasures: [Erasure]
    /// For who reads or writes keys: nobody whose entities had forgotten by this number is among them.
    public let last: UInt64?

    public init(_ erasures: [Erasure], last: UInt64? = nil) { (self.erasures, self.last) = (erasures, last) }

    public func encode(into writer: inout ByteWriter) {
        writer.write(erasures)
        writer.write(optional: last)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        erasures = try reader.readList(limit: ErasureState.limit)
        last = try reader.readOptionalNumber()
    }
}
