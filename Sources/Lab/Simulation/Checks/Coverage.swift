internal import Cluster
internal import Primitives
internal import Routing
internal import Synchronization

/// Counts each command and event of every entity kind, by name. One that never occurs is not tested, however many seeds
/// pass.
public struct Coverage: Sendable {
    /// The counts by name, such as `conversation command abandon`.
    public private(set) var counts: [String: UInt64] = [:]

    public init() {}

    public mutating func add(_ other: Coverage) { counts.merge(other.counts) { $0 + $1 } }

    /// The commands and events that never occurred.
    public var missing: [String] { Self.known.filter { counts[$0] == nil } }

    public static let known: [String] = {
        let all =
            names(of: QueueState.self) + names(of: AgentState.self) + names(of: ConversationState.self)
            + names(of: CentreState.self) + names(of: RegisterState.self) + names(of: ClusterState.self)
            + names(of: CustomerState.self) + names(of: IdentifierState.self)
            + names(of: ErasureState.self) + names(of: ThreadState.self) + names(of: DataKeysState.self)
            + names(of: RuleDataState.self) + cases(AuditCommand.self).map { "audit command \($0)" }
        return Set(all + names(of: WorkItemState.self)).subtracting(impossible).sorted()
    }()

    /// The cases that cannot occur. The configuration and the audit have no timers, and only in a replay does a queue
    /// announce work before it is free. Runs are too short for keys to expire, or for the data of rules to be reviewed.
    /// One event of conversations occurs only inside those of work items.
    private static let impossible: Set = [
        "conversation event subjectSet",
        "centre command due", "agent command prospect", "audit command due",
        "keys event timePassed", "centre command reviewRuleData", "ruleData command due", "ruleData command unused",
        "ruleData event reviewed", "ruleData event foundUnused", "ruleData event deleted",
    ]

    private static func names<E: Entity>(of type: E.Type) -> [String] {
        cases(E.Command.self).map { "\(E.kind) command \($0)" } + cases(E.Event.self).map { "\(E.kind) event \($0)" }
    }

    /// Finds the case names of an enumeration by decoding each tag, followed by bytes that fit any short payload.
    private static func cases<Value: WireValue>(_ type: Value.Type) -> [String] {
        (0...UInt8.max).compactMap { tag in
            for filler in 0...2 as ClosedRange<UInt8> {
                var reader = ByteReader([tag] + [UInt8](repeating: filler, count: 512))
                if let value = try? Value(from: &reader) { return name(of: value) }
            }
            return nil
        }
    }

    private static func name(of value: Any) -> String {
        Mirror(reflecting: value).children.first?.label ?? "\(value)"
    }

    /// Identifies a command or event by entity kind and wire tag, because names would take much of a run's time.
    private struct Tag: Hashable {
        let kind: EntityKind
        let isEvent: Bool
        let tag: UInt8
    }

    private static let shared = Mutex<[Tag: (name: String, count: UInt64)]>([:])

    /// A decision has no output but its result, so the counted entities write to this shared state, one run at a time.
    /// Also reports a command or event that needs a newer format than its shard has.
    static func count<E: Entity>(_ command: E.Command, _ events: [E.Event], of type: E.Type, at format: FormatVersion) {
        shared.withLock { counts in
            func count(_ value: some WireValue, isEvent: Bool) {
                var writer = ByteWriter()
                writer.write(value)
                if writer.requiredFormat > format {
                    OrderLedger.record { $0.report("format: \(E.kind) \(name(of: value)) is used at format \(format)") }
                }
                let tag = Tag(kind: E.kind, isEvent: isEvent, tag: writer.bytes.first ?? 0)
                counts[tag, default: (name(of: value), 0)].count += 1
            }
            count(command, isEvent: false)
            for event in events { count(event, isEvent: true) }
        }
    }

    /// Returns and resets the counts.
    static func take() -> Coverage {
        shared.withLock { counts in
            defer { counts = [:] }
            var coverage = Coverage()
            for (tag, counted) in counts {
                // A case may have a short and a long encoding.
                let name = "\(tag.kind) \(tag.isEvent ? "event" : "command") \(counted.name)"
                coverage.counts[name, default: 0] += counted.count
            }
            return coverage
        }
    }
}

/// A production entity whose commands and events are counted, and traced if the entity is followed.
struct Counted<E: Entity>: Entity {
    typealias Command = E.Command
    typealias Event = E.Event
    typealias Soft = E.Soft

    static var kind: EntityKind { E.kind }
    static var isLogged: Bool { E.isLogged }
    static var passivates: Bool { E.passivates }
    static var evictsWhenIdle: Bool { E.evictsWhenIdle }
    static var hasPacedTimers: Bool { E.hasPacedTimers }
    static var batchDelay: TimeSpan { E.batchDelay }
    static var dueCommand: Command { E.dueCommand }
    static func recoveredCommand(_ shard: ShardID) -> Command { E.recoveredCommand(shard) }
    static func freshSoft() -> Soft { E.freshSoft() }

    private let key: String
    private(set) var state: E
    var isGone: Bool { state.isGone }
    var indexTerms: [IndexTerm] { state.indexTerms }
    var sortValues: [Int64] { state.sortValues }
    var listedCreation: Instant? { state.listedCreation }
    var largeState: LargeState? { state.largeState }
    var lifetime: Lifetime? { state.lifetime }
    var idleDependencies: [EntityID]? { state.idleDependencies }
    var replyRevision: ((Command.Reply) -> Command.Reply)? { state.replyRevision }

    init(key: String) { self.init(key, E(key: key)) }

    private init(_ key: String, _ state: E) {
        self.key = key
        self.state = state
    }

    func encodeState(into writer: inout ByteWriter) { state.encodeState(into: &writer) }

    init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        self.init(key, try E(key: key, decodingState: &reader))
    }

    func nextDue(soft: Soft) -> Instant? { state.nextDue(soft: soft) }
    mutating func apply(_ event: Event, at time: Instant) { state.apply(event, at: time) }

    func decide(_ command: Command, soft: inout Soft, in context: inout DecisionContext) -> Decision<Counted<E>> {
        let decision = state.decide(command, soft: &soft, in: &context)
        Coverage.count(command, decision.events, of: E.self, at: context.format)
        OrderLedger.record { $0.decided(key, command, decision.events, decision.outgoing) }
        return Decision(
            decision.reply, events: decision.events, after: decision.after.map { Self(key, $0) },
            outgoing: decision.outgoing, notices: decision.notices, archived: decision.archived,
            erasesCachedReplies: decision.erasesCachedReplies)
    }
}
