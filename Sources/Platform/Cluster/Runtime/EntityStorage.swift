public import Primitives

/// The state of one activated entity: the committed state, and the newest state with the uncommitted events.
@usableFromInline final class EntityStorage<E: Entity> {
    /// The state that decisions use. It is one property so that it is borrowed as a whole: two zero-sized properties
    /// share an address, and borrowing both at once fails the runtime's exclusivity check.
    @usableFromInline struct Newest {
        /// With all events that are logged, committed or not.
        @usableFromInline var state: E
        @usableFromInline var soft: E.Soft

        @inlinable init(key: String) {
            state = E(key: key)
            soft = E.freshSoft()
        }

        /// Declared `mutating` although it changes nothing, because a plain read of a class's property copies it and
        /// retains every reference in it.
        @inlinable mutating func nextDue() -> Instant? { state.nextDue(soft: soft) }

        @inlinable mutating func decide(_ command: E.Command, in context: inout DecisionContext) -> Decision<E> {
            state.decide(command, soft: &soft, in: &context)
        }

        @inlinable mutating func decideInPlace(_ command: E.Command, in context: inout DecisionContext) -> Decision<E> {
            state.decideInPlace(command, soft: &soft, in: &context)
        }
    }

    @usableFromInline var newest: Newest
    /// The committed state while there are uncommitted events; otherwise nil.
    @usableFromInline var behind: E?
    @usableFromInline var staged: [E.Event] = []
    /// The state with the staged events applied, if the decision computed it.
    @usableFromInline var stagedState: E?
    /// Whether ``newest`` has the staged events already.
    @usableFromInline var isStagedApplied = false
    @usableFromInline var uncommitted: [(number: UInt64, time: Instant, events: [E.Event])] = []
    /// The term of the leadership that the soft state belongs to.
    @usableFromInline var softTerm: UInt64 = 0
    @usableFromInline var isBorn = false

    @inlinable init(key: String) { newest = Newest(key: key) }

    /// The committed state.
    @inlinable var state: E { behind ?? newest.state }

    @inlinable var hasHistory: Bool { isBorn || !uncommitted.isEmpty }

    /// Whether there are staged or logged events that are not yet committed.
    @inlinable var isInProgress: Bool { !uncommitted.isEmpty || !staged.isEmpty }

    @inlinable var nextDue: Instant? { newest.nextDue() }

    @inlinable func decide(
        _ input: CommandInput, _ term: UInt64, _ isFinal: Bool, _ context: inout DecisionContext
    ) throws(WireError) -> CellDecision {
        switch input {
        case .typed(let command):
            guard let command = command as? E.Command else {
                return try decide(embedded: input, term, isFinal, &context)
            }
            return decide(command, term, isFinal, &context)
        case .bytes(let method, let bytes):
            guard method == E.Command.method else { return try decide(embedded: input, term, isFinal, &context) }
            return decide(try E.Command(decoding: bytes), term, isFinal, &context)
        }
    }

    /// Decides a command of the state machine that the entity contains, and replies as that one would.
    @usableFromInline func decide(
        embedded input: CommandInput, _ term: UInt64, _ isFinal: Bool, _ context: inout DecisionContext
    ) throws(WireError) -> CellDecision {
        let embedded: E.Command.Embedded?
        switch input {
        case .typed(let command): embedded = command as? E.Command.Embedded
        case .bytes(let method, let bytes):
            guard method == E.Command.Embedded.method else { throw .unknownTag("method of \(E.kind)", Int(method)) }
            embedded = try E.Command.Embedded(decoding: bytes)
        }
        guard let command = embedded.flatMap(E.Command.embedding) else { throw .unknownTag("command for \(E.kind)", 0) }
        var decision = decide(command, term, isFinal, &context)
        if let reply = decision.reply.embeddedReply { decision.reply = reply }
        return decision
    }

    @inlinable func decide(
        _ command: E.Command, _ term: UInt64, _ isFinal: Bool, _ context: inout DecisionContext
    ) -> CellDecision {
        if term != softTerm {
            newest.soft = E.freshSoft()
            softTerm = term
        }
        // While there are uncommitted events, `behind` can undo this decision too, and no further copy is needed.
        let inPlace = isFinal && !uncommitted.isEmpty
        var decision = inPlace ? newest.decideInPlace(command, in: &context) : newest.decide(command, in: &context)
        isStagedApplied = inPlace && !decision.events.isEmpty
        staged = decision.events
        swap(&stagedState, &decision.after)
        var bytes: [UInt8] = []
        if !staged.isEmpty {
            var writer = ByteWriter()
            writer.write(staged)
            bytes = writer.take()
        }
        return CellDecision(
            events: bytes, reply: decision.reply, outgoing: decision.outgoing, notices: decision.notices,
            archived: decision.archived, erasesCachedReplies: decision.erasesCachedReplies, isRestore: command.isRestore
        )
    }

    /// The ``Entity/replyRevision`` of the state after the staged events, for encoded replies.
    @usableFromInline var replyRevision: (([UInt8]) -> [UInt8]?)? {
        guard let revise = (stagedState ?? newest.state).replyRevision else { return nil }
        return { bytes in (try? E.Command.Reply(decoding: bytes)).map { revise($0).encoded } }
    }

    @inlinable func logged(as number: UInt64, time: Instant) {
        guard !staged.isEmpty else { return stagedState = nil }
        if !exchange(&isStagedApplied, with: false) {
            if uncommitted.isEmpty { behind = newest.state }
            if let next = stagedState.take() {
                newest.state = next
            } else {
                for event in staged { newest.state.apply(event, at: time) }
            }
        }
        uncommitted.append((number, time, staged))
        staged = []
    }

    @inlinable func commit(upTo number: UInt64) {
        guard let first = uncommitted.first, first.number <= number else { return }
        defer { isBorn = !(behind?.isGone ?? newest.state.isGone) }
        if let last = uncommitted.last, last.number <= number, !isStagedApplied {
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
        if let committed = behind.take() { newest.state = committed }
        uncommitted = []
        staged = []
        stagedState = nil
        isStagedApplied = false
        newest.soft = E.freshSoft()
    }

    @inlinable var encoded: [UInt8] {
        var writer = ByteWriter()
        state.encodeState(into: &writer)
        return writer.take()
    }

    @inlinable func restore(_ bytes: [UInt8], key: String) throws(WireError) {
        var reader = ByteReader(bytes)
        newest.state = try E(key: key, decodingState: &reader)
        behind = nil
        try reader.finish()
        discard()
        isBorn = true
    }

    /// - Precondition: all events logged here have been committed or rolled back.
    @inlinable func replay(_ bytes: [UInt8], at time: Instant) throws(WireError) {
        defer { isBorn = !newest.state.isGone }
        var reader = ByteReader(bytes)
        for event in try reader.readList(E.Event.self) { newest.state.apply(event, at: time) }
        try reader.finish()
    }
}
