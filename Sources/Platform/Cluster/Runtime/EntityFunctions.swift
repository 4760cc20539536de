public import Primitives

/// The type-erased result of a decision. The events stay staged in the cell until they are logged.
@usableFromInline struct CellDecision {
    /// The encoded events, preceded by their count. Empty if there is nothing to log for this entity.
    @usableFromInline var events: [UInt8]
    @usableFromInline var reply: any EntityMessage
    @usableFromInline var outgoing: [Outgoing]
    @usableFromInline var notices: [Notice]
    @usableFromInline var archived: [Archived]
    @usableFromInline var erasesCachedReplies: Bool
    @usableFromInline var isRestore: Bool

    @inlinable init(
        events: [UInt8], reply: any EntityMessage, outgoing: [Outgoing], notices: [Notice], archived: [Archived],
        erasesCachedReplies: Bool, isRestore: Bool
    ) {
        self.isRestore = isRestore
        self.erasesCachedReplies = erasesCachedReplies
        self.archived = archived
        self.events = events
        self.reply = reply
        self.outgoing = outgoing
        self.notices = notices
    }

    /// The approximate size of its logged messages, published events and archived entries.
    var loggedBytes: Int {
        let otherBytes = archived.reduce(notices.count * 256) { $0 + $1.content.count + 64 }
        return outgoing.reduce(otherBytes) { $1.delivery == .logged ? $0 + $1.payload.count + 64 : $0 }
    }

    /// True if there is nothing to log, send or publish.
    var isReplyOnly: Bool { events.isEmpty && outgoing.isEmpty && notices.isEmpty && archived.isEmpty }
}

/// The functions of one kind of entity, specialized for its types.
///
/// A protocol over a generic class would look up the metadata of each generic type at every call, which costs a fifth
/// of the server's time (decision 0003). These closures are created where the kind is known, so the compiler
/// specializes them. An ``EntityStorage`` is used only with the table entry that created it.
@usableFromInline final class EntityFunctions: Sendable {
    @usableFromInline typealias Decide =
        @Sendable (AnyObject, CommandInput, UInt64, Bool, inout DecisionContext) throws(WireError) -> CellDecision

    let method: UInt16
    /// False for a kind without a log: nothing about it can be stale.
    let isLogged: Bool
    /// Whether idle entities are passivated.
    let passivates: Bool
    let hasPacedTimers: Bool
    let batchDelay: TimeSpan
    let make: @Sendable (String) -> AnyObject
    /// Decodes a command, or returns nil if the bytes are invalid.
    let command: @Sendable ([UInt8]) -> (any EntityCommand)?
    let repeatCommand: @Sendable ([ShardID]) -> (any EntityCommand)?
    /// Whether a replica can read these events.
    let areReadable: @Sendable ([UInt8]) -> Bool
    let decide: Decide
    let decideDue: @Sendable (AnyObject, UInt64, inout DecisionContext) -> CellDecision
    let decideRecovered: @Sendable (AnyObject, ShardID, UInt64, inout DecisionContext) -> CellDecision
    let logged: @Sendable (AnyObject, UInt64, Instant) -> Void
    let commit: @Sendable (AnyObject, UInt64) -> Void
    let discard: @Sendable (AnyObject) -> Void
    let replay: @Sendable (AnyObject, [UInt8], Instant) throws(WireError) -> Void
    let encode: @Sendable (AnyObject) -> [UInt8]
    let restore: @Sendable (AnyObject, String, [UInt8]) throws(WireError) -> Void
    let nextDue: @Sendable (AnyObject) -> Instant?
    let hasHistory: @Sendable (AnyObject) -> Bool
    let isBorn: @Sendable (AnyObject) -> Bool
    let isInProgress: @Sendable (AnyObject) -> Bool
    let committed: @Sendable (AnyObject) -> any Entity
    let replyRevision: @Sendable (AnyObject) -> (([UInt8]) -> [UInt8]?)?

    @usableFromInline init(
        method: UInt16, isLogged: Bool, passivates: Bool, hasPacedTimers: Bool, batchDelay: TimeSpan,
        make: @escaping @Sendable (String) -> AnyObject,
        command: @escaping @Sendable ([UInt8]) -> (any EntityCommand)?,
        repeatCommand: @escaping @Sendable ([ShardID]) -> (any EntityCommand)?,
        areReadable: @escaping @Sendable ([UInt8]) -> Bool, decide: @escaping Decide,
        decideDue: @escaping @Sendable (AnyObject, UInt64, inout DecisionContext) -> CellDecision,
        decideRecovered: @escaping @Sendable (AnyObject, ShardID, UInt64, inout DecisionContext) -> CellDecision,
        logged: @escaping @Sendable (AnyObject, UInt64, Instant) -> Void,
        commit: @escaping @Sendable (AnyObject, UInt64) -> Void, discard: @escaping @Sendable (AnyObject) -> Void,
        replay: @escaping @Sendable (AnyObject, [UInt8], Instant) throws(WireError) -> Void,
        encode: @escaping @Sendable (AnyObject) -> [UInt8],
        restore: @escaping @Sendable (AnyObject, String, [UInt8]) throws(WireError) -> Void,
        nextDue: @escaping @Sendable (AnyObject) -> Instant?, hasHistory: @escaping @Sendable (AnyObject) -> Bool,
        isBorn: @escaping @Sendable (AnyObject) -> Bool, isInProgress: @escaping @Sendable (AnyObject) -> Bool,
        committed: @escaping @Sendable (AnyObject) -> any Entity,
        replyRevision: @escaping @Sendable (AnyObject) -> (([UInt8]) -> [UInt8]?)?
    ) {
        self.method = method
        self.isLogged = isLogged
        self.passivates = passivates
        self.hasPacedTimers = hasPacedTimers
        self.batchDelay = batchDelay
        self.make = make
        self.command = command
        self.repeatCommand = repeatCommand
        self.areReadable = areReadable
        self.decide = decide
        self.decideDue = decideDue
        self.decideRecovered = decideRecovered
        self.logged = logged
        self.commit = commit
        self.discard = discard
        self.replay = replay
        self.encode = encode
        self.restore = restore
        self.nextDue = nextDue
        self.hasHistory = hasHistory
        self.isBorn = isBorn
        self.isInProgress = isInProgress
        self.committed = committed
        self.replyRevision = replyRevision
    }

    func cell(key: String) -> EntityCell { EntityCell(kind: self, storage: make(key)) }
}

extension EntityFunctions {
    /// The functions of `E`. The downcasts are unchecked: a storage is only ever paired with the functions whose
    /// `make` returned it (``cell(key:)``), so its class is `EntityStorage<E>`.
    @inlinable static func of<E: Entity>(_ type: E.Type) -> EntityFunctions {
        EntityFunctions(
            method: E.Command.method, isLogged: E.isLogged, passivates: E.passivates, hasPacedTimers: E.hasPacedTimers,
            batchDelay: E.batchDelay, make: { EntityStorage<E>(key: $0) },
            command: { bytes in
                guard let command = try? E.Command(decoding: bytes) else { return nil }
                return command
            },
            repeatCommand: { E.repeatCommand($0) },
            areReadable: { bytes in
                var reader = ByteReader(bytes)
                return bytes.isEmpty || (try? reader.readList(E.Event.self)) != nil && reader.remaining == 0
            },
            decide: { (storage, input, term, isFinal, context) throws(WireError) in
                try unsafeDowncast(storage, to: EntityStorage<E>.self).decide(input, term, isFinal, &context)
            },
            decideDue: { unsafeDowncast($0, to: EntityStorage<E>.self).decide(E.dueCommand, $1, true, &$2) },
            decideRecovered: {
                unsafeDowncast($0, to: EntityStorage<E>.self).decide(E.recoveredCommand($1), $2, false, &$3)
            },
            logged: { unsafeDowncast($0, to: EntityStorage<E>.self).logged(as: $1, time: $2) },
            commit: { unsafeDowncast($0, to: EntityStorage<E>.self).commit(upTo: $1) },
            discard: { unsafeDowncast($0, to: EntityStorage<E>.self).discard() },
            replay: { (storage, events, time) throws(WireError) in
                try unsafeDowncast(storage, to: EntityStorage<E>.self).replay(events, at: time)
            },
            encode: { unsafeDowncast($0, to: EntityStorage<E>.self).encoded },
            restore: { (storage, key, bytes) throws(WireError) in
                try unsafeDowncast(storage, to: EntityStorage<E>.self).restore(bytes, key: key)
            },
            nextDue: { unsafeDowncast($0, to: EntityStorage<E>.self).nextDue },
            hasHistory: { unsafeDowncast($0, to: EntityStorage<E>.self).hasHistory },
            isBorn: { unsafeDowncast($0, to: EntityStorage<E>.self).isBorn },
            isInProgress: { unsafeDowncast($0, to: EntityStorage<E>.self).isInProgress },
            committed: { unsafeDowncast($0, to: EntityStorage<E>.self).state },
            replyRevision: { unsafeDowncast($0, to: EntityStorage<E>.self).replyRevision })
    }
}
