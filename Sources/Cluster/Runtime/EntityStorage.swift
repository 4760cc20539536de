public import Primitives

/// The state of one activated entity: what is committed, and ahead of it what is only logged.
@usableFromInline final class EntityStorage<E: Entity> {
    /// The state with all events that are logged, committed or not.
    @usableFromInline var newest: E
    /// The committed state while there are events that are not; else nil.
    @usableFromInline var behind: E?
    @usableFromInline var soft = E.freshSoft()
    @usableFromInline var staged: [E.Event] = []
    /// The state with the staged events, where the decision made it.
    @usableFromInline var stagedState: E?
    @usableFromInline var uncommitted: [(number: UInt64, time: Instant, events: [E.Event])] = []
    /// The term of the leadership that the soft state belongs to.
    @usableFromInline var softTerm: UInt64 = 0
    @usableFromInline var isBorn = false

    @inlinable init(key: String) { newest = E(key: key) }

    /// What is committed.
    @inlinable var state: E { behind ?? newest }

    @inlinable var hasHistory: Bool { isBorn || !uncommitted.isEmpty }

    /// Something is decided or logged that is not committed yet.
    @inlinable var isUnderWay: Bool { !uncommitted.isEmpty || !staged.isEmpty }

    @inlinable var nextDue: Instant? { Self.lend(&newest, &soft) { $0.nextDue(soft: $1) } }

    /// Gives both where they are: a plain read of a class's property copies it, with every reference in it.
    @inlinable @inline(__always) static func lend<Answer>(
        _ state: inout E, _ soft: inout E.Soft, to body: (inout E, inout E.Soft) -> Answer
    ) -> Answer {
        body(&state, &soft)
    }

    @inlinable func decide(
        _ input: CommandInput, _ term: UInt64, _ context: inout DecisionContext
    ) throws(WireError) -> CellDecision {
        switch input {
        case .typed(let command):
            guard let command = command as? E.Command else { throw .unknownTag("command for \(E.kind)", 0) }
            return decide(command, term, &context)
        case .bytes(let method, let bytes):
            guard method == E.Command.method else { throw .unknownTag("method of \(E.kind)", Int(method)) }
            return decide(try E.Command(decoding: bytes), term, &context)
        }
    }

    @inlinable func decide(_ command: E.Command, _ term: UInt64, _ context: inout DecisionContext) -> CellDecision {
        if term != softTerm {
            soft = E.freshSoft()
            softTerm = term
        }
        var decision = Self.lend(&newest, &soft) { $0.decide(command, soft: &$1, in: &context) }
        staged = decision.events
        swap(&stagedState, &decision.after)
        var bytes: [UInt8] = []
        if !staged.isEmpty {
            var writer = ByteWriter()
            writer.write(staged)
            bytes = writer.bytes
        }
        return CellDecision(
            events: bytes, reply: decision.reply, outgoing: decision.outgoing, notices: decision.notices,
            archived: decision.archived, forgetsAnswers: decision.forgetsAnswers)
    }

    @inlinable func logged(as number: UInt64, time: Instant) {
        guard !staged.isEmpty else { return stagedState = nil }
        if uncommitted.isEmpty { behind = newest }
        if let next = stagedState.take() {
            newest = next
        } else {
            for event in staged { newest.apply(event, at: time) }
        }
        uncommitted.append((number, time, staged))
        staged = []
    }

    @inlinable func commit(upTo number: UInt64) {
        guard let first = uncommitted.first, first.number <= number else { return }
        defer { isBorn = !(behind?.isGone ?? newest.isGone) }
        if let last = uncommitted.last, last.number <= number {
            uncommitted = []
            return behind = nil
        }
        var count = 0
        for entry in uncommitted {
            guard entry.number <= number else { break }
            for event in entry.events { behind?.apply(event, at: entry.time) }
            count += 1
        }
        uncommitted.removeFirst(count)
    }

    @inlinable func discard() {
        if let committed = behind.take() { newest = committed }
        uncommitted = []
        (staged, stagedState) = ([], nil)
        soft = E.freshSoft()
    }

    @inlinable var encoded: [UInt8] {
        var writer = ByteWriter()
        state.encodeState(into: &writer)
        return writer.bytes
    }

    @inlinable func restore(_ bytes: [UInt8], key: String) throws(WireError) {
        var reader = ByteReader(bytes)
        newest = try E(key: key, decodingState: &reader)
        behind = nil
        try reader.finish()
        discard()
        isBorn = true
    }

    /// - Precondition: all that was logged here is committed or taken back.
    @inlinable func replay(_ bytes: [UInt8], at time: Instant) throws(WireError) {
        defer { isBorn = !newest.isGone }
        var reader = ByteReader(bytes)
        for event in try reader.readList(E.Event.self) { newest.apply(event, at: time) }
        try reader.finish()
    }
}
