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
    /// True for a query that never writes, so that it can be retried when the reply is lost.
    var isRead: Bool { get }
    /// True for an idempotent command, which can be retried without an idempotency key.
    var isRepeatable: Bool { get }
    /// True if it logs a whole state from a backup, which can exceed the limit for one request.
    var isRestore: Bool { get }
}

extension EntityCommand {
    @inlinable public static func target(_ key: String) -> EntityID { EntityID(kind, key) }
    public static func embedding(_ command: Embedded) -> Self? { nil }
    public var isRead: Bool { false }
    public var isRepeatable: Bool { isRead }
    public var isRestore: Bool { false }
}

/// The inputs of a decision, other than the command and the entity's state.
public struct DecisionContext: Sendable {
    /// Shard time: never earlier than the shard's last entry.
    public let now: Instant
    public var random: SeededRandom
    /// The number of shards, for the reconciliation after a forced recovery.
    public let shardCount: UInt32
    /// Always nil outside the simulator.
    public let planted: PlantedBug?
    /// Whether messages are delivered immediately and without loss. If true, entities skip waits and retransmissions.
    /// Only scenario replay sets this.
    public let hasInstantDelivery: Bool
    /// Encrypts confidential data before it is archived.
    public var sealer: any Sealer { sharedSealer?.value ?? NoSealer() }
    /// A reference, because the compiler does not move fields out of a struct that contains an existential. Every
    /// decision would end with a copy of its entity's state.
    private let sharedSealer: Shared<any Sealer>?
    /// The shard's format. A decision must not log or send an encoding that a later format introduced.
    public let format: FormatVersion
    /// The entity's shard, if that shard delivers the messages between its entities without waiting for a commit.
    public var localShard: ShardID?
    public var directory = EntityDirectory()

    /// False in the replay of a scenario, where events have no subscriber and need not be built.
    public var publishesEvents: Bool { !hasInstantDelivery }

    public init(
        now: Instant, random: SeededRandom, shardCount: UInt32, planted: PlantedBug? = nil,
        hasInstantDelivery: Bool = false, sealer: Shared<any Sealer>? = nil, format: FormatVersion = .newest
    ) {
        self.format = format
        sharedSealer = sealer
        self.hasInstantDelivery = hasInstantDelivery
        self.now = now
        self.random = random
        self.shardCount = shardCount
        self.planted = planted
    }
}

/// A message from one entity to another.
public struct Outgoing: Sendable, Equatable {
    public enum Delivery: Sendable, Equatable {
        /// Sent once the entry that caused it is committed. Applied exactly once, in order for each pair of shards.
        case logged
        /// May be lost, duplicated or delayed. Sent only from committed state.
        case soft
        /// Like `soft`, but the receiver treats it as authoritative, so it is sent only after this replica has
        /// confirmed that it is the leader.
        case confirmed
        /// A soft message within ``DecisionContext/localShard``. It arrives when no other message within that shard is
        /// left, and is dropped unless that happens at once.
        case afterLocalMessages
    }

    public let target: EntityID
    public let delivery: Delivery
    public let method: UInt16
    /// The value of a soft message, which is encoded only if it leaves its shard. A logged message is always encoded
    /// and decoded, because decoding enforces the limits of what its receiver will log.
    public let command: (any EntityCommand)?
    private let bytes: [UInt8]

    public var payload: [UInt8] { command?.encoded ?? bytes }

    public init(target: EntityID, delivery: Delivery, method: UInt16, payload: [UInt8]) {
        self.target = target
        self.delivery = delivery
        self.method = method
        command = nil
        bytes = payload
    }

    @usableFromInline init(target: EntityID, delivery: Delivery, method: UInt16, command: any EntityCommand) {
        self.target = target
        self.delivery = delivery
        self.method = method
        self.command = command
        bytes = []
    }

    public static func == (left: Self, right: Self) -> Bool {
        (left.target, left.delivery, left.method, left.payload)
            == (right.target, right.delivery, right.method, right.payload)
    }

    @inlinable public static func logged<Command: EntityCommand>(_ command: Command, to key: String) -> Outgoing {
        logged(command, toEntity: Command.target(key))
    }

    @inlinable public static func logged<Command: EntityCommand>(_ command: Command, toEntity id: EntityID) -> Self {
        Outgoing(target: id, delivery: .logged, method: Command.method, payload: command.encoded)
    }

    @inlinable public static func confirmed<Command: EntityCommand>(_ command: Command, to key: String) -> Outgoing {
        Outgoing(
            target: Command.target(key), delivery: .confirmed, method: Command.method, payload: command.encoded)
    }

    @inlinable public static func soft<Command: EntityCommand>(_ command: Command, to key: String) -> Outgoing {
        Outgoing(target: Command.target(key), delivery: .soft, method: Command.method, command: command)
    }

    @inlinable public static func afterLocalMessages<Command: EntityCommand>(
        _ command: Command, to key: String
    ) -> Outgoing {
        Outgoing(target: Command.target(key), delivery: .afterLocalMessages, method: Command.method, command: command)
    }
}

/// An entry that an entity archives. The shard's disks store it for years, outside the entity's state, and it is
/// queried by time.
public struct Archived: Sendable, Equatable, WireValue {
    /// When it happened, which may be long before it was reported.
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

/// The result of a command: the events to log, the reply, and the messages to send after the commit.
public struct Decision<E: Entity>: Sendable {
    public var events: [E.Event]
    public var reply: E.Command.Reply
    /// The state with the events applied, if the decision has already computed it. This saves applying them again.
    public var after: E?
    public var outgoing: [Outgoing]
    public var notices: [Notice]
    public var archived: [Archived]
    /// Whether to drop the entity's cached replies, because they contain data that is being erased. Its
    /// ``Entity/replyRevision`` can replace them instead.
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

    /// Not inlined, because the compiler then copies the whole decision.
    @inlinable @inline(never) mutating func adopt(_ state: consuming E) { after = state }
}

/// An entity as a value. It only decides commands and applies its own events.
///
/// `decide` is synchronous, fast and pure. `apply` is total and deterministic: replicas that apply the same events at
/// the same times have the same state.
///
/// The state has a binary encoding, for snapshots and state hashes. The encoding never depends on hash order, so equal
/// states have equal bytes. A decoded state equals the original, and a replica that resumes from it decides and applies
/// exactly as one that has the original. ``WireValue`` gives the rules for versions.
public protocol Entity: Sendable {
    associatedtype Command: EntityCommand
    associatedtype Event: WireValue
    /// State that is never logged, and is lost in a failover. It may trigger decisions, but their correctness must not
    /// depend on it.
    associatedtype Soft: Sendable

    static var kind: EntityKind { get }
    /// False for a kind that never logs, whose replies depend on nothing that could be stale.
    static var isLogged: Bool { get }
    /// Whether idle entities are passivated: held in memory only as their encoded state. The kind must have no soft
    /// state.
    static var passivates: Bool { get }
    /// How long to delay a decision that no caller waits for, so that later decisions can share its log record. The
    /// overhead of a record is as large as the cost of its decisions.
    static var batchDelay: TimeSpan { get }
    /// True if the state equals that of a new entity, so that the shard can drop it.
    var isGone: Bool { get }
    /// The terms under which the shard's index lists this entity.
    var indexTerms: [IndexTerm] { get }
    /// The values by which lists are sorted, with `Int64.max` for a missing one; empty if only keys order its lists.
    ///
    /// All entities that have values have equally many, and distinct keys even if their kinds differ.
    var sortValues: [Int64] { get }
    /// The time of its creation, if lists of the newest entities include it. Otherwise nil, which saves index memory.
    var listedCreation: Instant? { get }
    /// True for a kind whose timers can come due in great numbers. They fire at a limited rate, and so can be late.
    static var hasPacedTimers: Bool { get }
    /// Nil unless the state is large at present. Always nil for a kind that ``passivates``.
    var largeState: LargeState? { get }
    /// Nil until it has ended. Only a kind that ``passivates`` may have one, and is then listed under
    /// ``IndexTerm/ended``.
    var lifetime: Lifetime? { get }
    /// Whether an entity moves to disk once it has not changed for a while. The kind must passivate, have no
    /// ``sortValues``, and need no soft messages.
    static var evictsWhenIdle: Bool { get }
    /// The ``Lifetime/dependencies`` of an idle entity on disk, or nil while it must stay in memory.
    var idleDependencies: [EntityID]? { get }
    /// Rewrites a cached reply after a decision with ``Decision/erasesCachedReplies``, so that a retry still has no
    /// second effect. Nil drops all replies.
    var replyRevision: ((Command.Reply) -> Command.Reply)? { get }
    init(key: String)
    static func freshSoft() -> Soft

    func decide(_ command: Command, soft: inout Soft, in context: inout DecisionContext) -> Decision<Self>
    /// Decides and applies the events to this state. A large entity implements it to avoid copying what it changes.
    mutating func decideInPlace(
        _ command: Command, soft: inout Soft, in context: inout DecisionContext
    )
        -> Decision<Self>
    mutating func apply(_ event: Event, at time: Instant)

    /// Writes a version byte, then the state that ``apply(_:at:)`` has built from the events. The key is not included.
    func encodeState(into writer: inout ByteWriter)
    /// Decodes a state of this or any earlier version, and rebuilds derived data.
    ///
    /// Any input gives a state or an error. Reading stops at the end of the state; the caller decides whether more
    /// bytes may follow.
    /// - Throws: ``WireError``. A version that this build does not know is reported as an unknown tag.
    init(key: String, decodingState reader: inout ByteReader) throws(WireError)

    /// Returns when ``dueCommand`` must next run: the earliest timer of the logged state and the soft state.
    func nextDue(soft: Soft) -> Instant?
    /// The command that the shard runs when a timer is due.
    static var dueCommand: Command { get }
    /// Returns the command that announces another shard's forced recovery, in which that shard's state was lost.
    static func recoveredCommand(_ shard: ShardID) -> Command
    /// Returns the command to run when soft messages to these shards may have been lost. A new leader first runs it
    /// with no shards. Nil for a kind without soft state.
    static func repeatCommand(_ shards: [ShardID]) -> Command?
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

    /// Implements ``decide(_:soft:in:)`` for an entity that implements ``decideInPlace(_:soft:in:)``.
    @inlinable public func decideOnCopy(
        _ command: Command, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<Self> {
        var state = self
        var decision = state.decideInPlace(command, soft: &soft, in: &context)
        if !decision.events.isEmpty { decision.adopt(consume state) }
        return decision
    }

    public static func repeatCommand(_ shards: [ShardID]) -> Command? { nil }
    public static var isLogged: Bool { true }
    public static var passivates: Bool { false }
    public var isGone: Bool { false }
    public var indexTerms: [IndexTerm] { [] }
    public var sortValues: [Int64] { [] }
    public var listedCreation: Instant? { nil }
    public static var hasPacedTimers: Bool { false }
    public var largeState: LargeState? { nil }
    public var lifetime: Lifetime? { nil }
    public static var evictsWhenIdle: Bool { false }
    public var idleDependencies: [EntityID]? { nil }
    public var replyRevision: ((Command.Reply) -> Command.Reply)? { nil }
    /// Short enough that a person who watches the events notices no delay.
    public static var batchDelay: TimeSpan { .milliseconds(20) }
}
