import Primitives

/// A ``Counter`` that can be evicted: it has ended while its last number is 100, and can be idle while its first is 200.
struct EndingCounter: Entity {
    typealias Command = CounterCommand
    typealias Event = CounterEvent
    struct Soft: Sendable {}

    static var kind: EntityKind { Counter.kind }
    static var passivates: Bool { true }
    static var evictsWhenIdle: Bool { true }
    static var dueCommand: CounterCommand { .due }
    static func freshSoft() -> Soft { Soft() }
    static func recoveredCommand(_ shard: ShardID) -> CounterCommand { .recovered(shard) }

    /// As the last number, it sets a timer of 100 s, which adds 0.
    static let alarm: UInt64 = 7
    /// As the first number, it makes the state as large as that of the longest conversation.
    static let bulky: UInt64 = 300
    /// Enough keys to cover both shards of a test cluster.
    private static let dependencies = (0..<16).map { EntityID(.queue, "k\($0)") }

    private var counter: Counter
    private var changed = Instant.zero

    init(key: String) { counter = Counter(key: key) }

    var indexTerms: [IndexTerm] { [lifetime == nil ? .open : .ended] }
    var lifetime: Lifetime? {
        guard counter.taken.last == 100 else { return nil }
        return Lifetime(created: .zero, ended: changed, dependencies: Self.dependencies)
    }

    var idleDependencies: [EntityID]? { counter.taken.first == 200 ? Self.dependencies : nil }

    func nextDue(soft: Soft) -> Instant? { counter.taken.last == Self.alarm ? changed + .seconds(100) : nil }

    func decide(_ command: CounterCommand, soft: inout Soft, in context: inout DecisionContext) -> Decision<Self> {
        var unused = Counter.Soft()
        let decision = counter.decide(command, soft: &unused, in: &context)
        return Decision(decision.reply, events: decision.events, outgoing: decision.outgoing)
    }

    mutating func apply(_ event: CounterEvent, at time: Instant) {
        counter.apply(event, at: time)
        changed = time
    }

    func encodeState(into writer: inout ByteWriter) {
        counter.encodeState(into: &writer)
        writer.write(changed)
        if counter.taken.first == Self.bulky { writer.write(bytes: [UInt8](repeating: 0, count: 3_600_000)) }
    }

    init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        counter = try Counter(key: key, decodingState: &reader)
        changed = try reader.readInstant()
        if counter.taken.first == Self.bulky { _ = try reader.readBytes() }
    }
}
