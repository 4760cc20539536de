/// A message that a distributed method takes or returns.
public protocol EntityMessage: WireValue {
    /// The number of the method in the wire protocol; 0 for replies, which need none.
    static var method: UInt16 { get }
    /// The reply to an ``EntityCommand/Embedded`` command, if this reply wraps one.
    var embeddedReply: (any EntityMessage)? { get }
    /// True for a refusal that is not cached, so that the caller can try again with the same idempotency key.
    var isTransient: Bool { get }
}

extension EntityMessage {
    public static var method: UInt16 { 0 }
    public var embeddedReply: (any EntityMessage)? { nil }
    public var isTransient: Bool { false }
}

/// A command for one kind of entity, with the reply that it gets.
public protocol EntityCommand: EntityMessage {
    associatedtype Reply: EntityMessage
    /// The commands of another kind, which this kind also accepts because it contains that state machine.
    associatedtype Embedded: EntityCommand = Self
    static var kind: EntityKind { get }
    /// Returns the entity that receives these commands for a key.
    static func target(_ key: String) -> EntityID
    /// Wraps an embedded command. Returns nil if the kind embeds none.
    static func embedding(_ command: Embedded) -> Self?
    /// True for a question that never writes, so that a lost answer may be asked for again.
    var isRead: Bool { get }
    /// True where twice is as once, so that it may be sent again without a key.
    var isRepeatable: Bool { get }
}

extension EntityCommand {
    @inlinable public static func target(_ key: String) -> EntityID { EntityID(kind, key) }
    public static func embedding(_ command: Embedded) -> Self? { nil }
    public var isRead: Bool { false }
    public var isRepeatable: Bool { isRead }
}

/// What an entity may know of the world while it decides.
public struct DecisionContext: Sendable {
    /// Shard time: never earlier than the shard's last entry.
    public let now: Instant
    public var random: SeededRandom
    /// The number of shards, for the reconciliation after a forced recovery.
    public let shardCount: UInt32
    /// Always nil outside the simulator.
    public let planted: PlantedBug?
    /// True where every word arrives before anything else happens, and none is lost: nothing is waited for then, and nothing
    /// is said again. Only the replay of a scenario has it so.
    public let hasInstantDelivery: Bool
    /// For what is put aside and not for everybody's eyes.
    public let sealer: any Sealer
    /// The shard's format. A decision must not log or send an encoding that a later format introduced.
    public let format: FormatVersion

    /// False in the replay of a scenario, where events have no subscriber and need not be built.
    public var publishesEvents: Bool { !hasInstantDelivery }

    public init(
        now: Instant, random: SeededRandom, shardCount: UInt32, planted: PlantedBug? = nil,
        hasInstantDelivery: Bool = false, sealer: any Sealer = NoSealer(), format: FormatVersion = .newest
    ) {
        self.format = format
        self.sealer = sealer
        self.hasInstantDelivery = hasInstantDelivery
        self.now = now
        self.random = random
        self.shardCount = shardCount
        self.planted = planted
    }
}

/// A message of one entity to another.
public struct Outgoing: Sendable, Equatable {
    public enum Delivery: Sendable, Equatable {
        /// Leaves with the committed entry that caused it; applied exactly once, in order per pair of shards.
        case logged
        /// May be lost, doubled or late; sent from committed state only.
        case soft
        /// Soft, and taken for the truth by its receiver: sent only once this replica is confirmed as the leader.
        case confirmed
    }

    public let target: EntityID
    public let delivery: Delivery
    public let method: UInt16
    public let payload: [UInt8]

    public init(target: EntityID, delivery: Delivery, method: UInt16, payload: [UInt8]) {
        self.target = target
        self.delivery = delivery
        self.method = method
        self.payload = payload
    }

    @inlinable public static func logged<Command: EntityCommand>(_ command: Command, to key: String) -> Outgoing {
        Outgoing(
            target: Command.target(key), delivery: .logged, method: Command.method, payload: command.encoded)
    }

    @inlinable public static func confirmed<Command: EntityCommand>(_ command: Command, to key: String) -> Outgoing {
        Outgoing(
            target: Command.target(key), delivery: .confirmed, method: Command.method, payload: command.encoded)
    }

    @inlinable public static func soft<Command: EntityCommand>(_ command: Command, to key: String) -> Outgoing {
        Outgoing(target: Command.target(key), delivery: .soft, method: Command.method, payload: command.encoded)
    }
}

/// Something that an entity puts aside: kept for years on the disks of its shard, not in its state, and read again by time.
public struct Archived: Sendable, Equatable, WireValue {
    /// When it happened, which may be long before it was told.
    public let time: Instant
    public let content: [UInt8]

    public init(at time: Instant, _ content: [UInt8]) {
        self.time = time
        self.content = content
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(time)
        writer.write(bytes: content)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        time = try reader.readInstant()
        content = try reader.readBytes()
    }
}

/// What a command comes to: the events to log, the answer, and the messages that follow once it is committed.
public struct Decision<E: Entity>: Sendable {
    public var events: [E.Event]
    public var reply: E.Command.Reply
    /// The state with the events applied, where it was made on the way: nobody needs to apply them again.
    public var after: E?
    public var outgoing: [Outgoing]
    public var notices: [Notice]
    public var archived: [Archived]
    /// The answers that were kept for this entity hold what is to be forgotten: they go, too.
    public var erasesCachedReplies: Bool

    @inlinable public init(
        _ reply: E.Command.Reply, events: [E.Event] = [], after: E? = nil, outgoing: [Outgoing] = [],
        notices: [Notice] = [], archived: [Archived] = [], erasesCachedReplies: Bool = false
    ) {
        self.erasesCachedReplies = erasesCachedReplies
        self.archived = archived
        self.reply = reply
        self.events = events
        self.after = events.isEmpty ? nil : after
        self.outgoing = outgoing
        self.notices = notices
    }
}

/// An entity as a value: it decides about commands and applies its own events, and nothing else.
///
/// `decide` is synchronous, fast and pure. `apply` is total and deterministic: every replica that applies the same
/// events at the same times holds the same state.
///
/// The state has a binary form, for snapshots and state hashes. It never depends on hash order, so that replicas in the
/// same state hold the same bytes; decoded, it equals what was encoded; and a replica that goes on from the decoded
/// state decides and applies exactly as one that kept the original. Convention for versions: ``WireValue``.
public protocol Entity: Sendable {
    associatedtype Command: EntityCommand
    associatedtype Event: WireValue
    /// Never logged, forgotten by a failover: it may trigger decisions, and no decision is right because of it.
    associatedtype Soft: Sendable

    static var kind: EntityKind { get }
    /// False for a kind that never logs: its answers depend on nothing that could be stale.
    static var isLogged: Bool { get }
    /// True for a kind without soft state: idle ones are kept as the bytes of their state.
    static var rests: Bool { get }
    /// How long a decision that nobody waits for is kept back, so that others share its record: a record costs as much as the
    /// decisions in it.
    static var batchDelay: TimeSpan { get }
    /// True where the state is that of a new one again: nobody keeps it.
    var isGone: Bool { get }
    /// The terms under which the shard's index lists this entity.
    var indexTerms: [IndexTerm] { get }
    /// The values by which lists are sorted, with `Int64.max` for a missing one; empty if only keys order its lists.
    ///
    /// All entities that have values have equally many, and distinct keys even if their kinds differ.
    var sortValues: [Int64] { get }
    /// True for a kind whose timers can come due in great numbers. They fire at a limited rate, and so can be late.
    static var hasPacedTimers: Bool { get }
    /// Nil unless the state is large at present. Always nil for a kind that ``rests``.
    var largeState: LargeState? { get }
    /// Nil until it has ended. Only a kind that ``rests`` may have one, and is then listed under ``IndexTerm/ended``.
    var lifetime: Lifetime? { get }
    init(key: String)
    static func freshSoft() -> Soft

    func decide(_ command: Command, soft: inout Soft, in context: inout DecisionContext) -> Decision<Self>
    /// Decides and applies the events to this state. A large entity implements it to avoid copying what it changes.
    mutating func decideInPlace(
        _ command: Command, soft: inout Soft, in context: inout DecisionContext
    )
        -> Decision<Self>
    mutating func apply(_ event: Event, at time: Instant)

    /// Writes the state: a version byte, then what ``apply(_:at:)`` has made of the events. The key is not in it.
    func encodeState(into writer: inout ByteWriter)
    /// Reads a state of this or any earlier version; what can be derived is built anew.
    ///
    /// Total: any bytes give a state or an error. It reads as far as the state goes; the caller says whether more may
    /// follow.
    /// - Throws: ``WireError``; for a version that this build does not know, an unknown tag.
    init(key: String, decodingState reader: inout ByteReader) throws(WireError)

    /// When ``dueCommand`` is next to be decided: the earliest timer of the logged and of the soft state.
    func nextDue(soft: Soft) -> Instant?
    /// The command that a timer that has come due amounts to.
    static var dueCommand: Command { get }
    /// The command that tells of the forced recovery of another shard: what it held is gone.
    static func recoveredCommand(_ shard: ShardID) -> Command
}

extension Entity {
    @inlinable public mutating func decideInPlace(
        _ command: Command, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<Self> {
        var decision = decide(command, soft: &soft, in: &context)
        if let after = decision.after.take() {
            self = after
        } else {
            for event in decision.events { apply(event, at: context.now) }
        }
        return decision
    }

    public static var isLogged: Bool { true }
    public static var rests: Bool { false }
    public var isGone: Bool { false }
    public var indexTerms: [IndexTerm] { [] }
    public var sortValues: [Int64] { [] }
    public static var hasPacedTimers: Bool { false }
    public var largeState: LargeState? { nil }
    public var lifetime: Lifetime? { nil }
    /// Short enough for the eyes of whoever watches.
    public static var batchDelay: TimeSpan { .milliseconds(20) }
}
