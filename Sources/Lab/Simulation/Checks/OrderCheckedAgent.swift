internal import Primitives
internal import Routing

/// The production agent, whose alerts are compared with the work waiting in all its queues (guarantee 4 across queues).
struct OrderCheckedAgent: Entity {
    typealias Command = AgentCommand
    typealias Event = AgentEvent
    typealias Soft = AgentSoft

    static var kind: EntityKind { AgentState.kind }
    static var dueCommand: AgentCommand { AgentState.dueCommand }
    static func repeatCommand(_ shards: [ShardID]) -> AgentCommand? { AgentState.repeatCommand(shards) }
    static func recoveredCommand(_ shard: ShardID) -> AgentCommand { AgentState.recoveredCommand(shard) }
    static func freshSoft() -> AgentSoft { AgentState.freshSoft() }

    private(set) var state: AgentState

    init(key: String) { state = AgentState(key: key) }

    private init(_ state: AgentState) { self.state = state }

    func encodeState(into writer: inout ByteWriter) { state.encodeState(into: &writer) }

    init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        state = try AgentState(key: key, decodingState: &reader)
    }

    func nextDue(soft: AgentSoft) -> Instant? { state.nextDue(soft: soft) }
    mutating func apply(_ event: AgentEvent, at time: Instant) { state.apply(event, at: time) }

    func decide(
        _ command: AgentCommand, soft: inout AgentSoft, in context: inout DecisionContext
    ) -> Decision<OrderCheckedAgent> {
        let decision = state.decide(command, soft: &soft, in: &context)
        Coverage.count(command, decision.events, of: AgentState.self, at: context.format)
        OrderLedger.record { $0.decided(state.id.key, command, decision.events, decision.outgoing) }
        if !decision.events.isEmpty { check(decision.events, of: command, at: context.now) }
        return Decision(
            decision.reply, events: decision.events, after: decision.after.map { Self($0) },
            outgoing: decision.outgoing, notices: decision.notices, archived: decision.archived)
    }

    private func check(_ events: [AgentEvent], of command: AgentCommand, at now: Instant) {
        var after = state
        for event in events {
            if case .reserved(let work, let award) = event {
                // The slot that the award reserved was available for any better work.
                var before = after
                if let award { before.apply(.awardDropped(reservation: award), at: now) }
                OrderLedger.record { $0.ring(work, at: before, award: award) }
            }
            if case .awarded(_, let reservation) = event {
                let closesWindow = if case .reserve = command { true } else { false }
                OrderLedger.record { $0.award(reservation, by: state.id, closesWindow: closesWindow) }
            }
            after.apply(event, at: now)
        }
        OrderLedger.record { $0.update(after.withoutAwards) }
    }
}

extension AgentState {
    /// The agent without its awards, which shows what it could take from its queues.
    fileprivate var withoutAwards: AgentState {
        var copy = self
        for slot in slots {
            if let reservation = slot.reservation { copy.apply(.awardDropped(reservation: reservation), at: .zero) }
        }
        return copy
    }
}
