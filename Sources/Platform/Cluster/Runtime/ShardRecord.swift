internal import Primitives

/// One entry of a shard's log: the changes of one or more decisions, their outputs, and the replies to cache.
struct ShardRecord: WireValue, Equatable {
    enum Cause: Equatable {
        /// First record: the recovery epoch of this log.
        case genesis(epoch: UInt64)
        /// Requests, timers, and messages of shards.
        case work
        /// Another shard's recovery epoch became known. If a different one was known before, that shard has lost its
        /// state.
        case peer(ShardID, epoch: UInt64)
        /// The version floor has risen: later records may use this format.
        case format(FormatVersion)
        /// Feed events older than this time expire.
        case feedExpiry(before: Instant)
        /// Since format 25. Tag 5 marks a ``RecordFragment``.
        indirect case archive(ArchiveChange)
        /// Since format 25: the epochs of several shards, none of which had a known epoch before.
        case peers([ShardID: UInt64])
    }

    struct Change: WireValue, Equatable {
        var entity: EntityID
        /// When it was decided.
        var time: Instant
        /// A counted list of events.
        var events: [UInt8]
    }

    /// A position in the stream to or from one shard.
    struct StreamPlace: WireValue, Equatable {
        var shard: ShardID
        var sequence: UInt64
    }

    /// An entry that an entity archives.
    struct ArchivedItem: WireValue, Equatable {
        var entity: EntityID
        var content: Archived
    }

    struct CachedReply: WireValue, Equatable {
        var key: RequestKey
        var reply: [UInt8]
        /// The entity that replied (``RequestTable/owner(_:)``).
        var owner: UInt64
    }

    /// The number by which the leader recognizes its own record. No two leaders use the same number.
    var number: UInt64 = 0
    /// The time of the last decision.
    var time: Instant
    var cause: Cause
    /// The position reached in each incoming stream, including messages that changed nothing.
    var marks: [StreamPlace] = []
    /// Outgoing messages that other shards have acknowledged since the last record.
    var trims: [StreamPlace] = []
    var changes: [Change] = []
    var outgoing: [StreamMessage] = []
    var kept: [CachedReply] = []
    /// The events to publish to the readers of the entities' topics.
    var notices = NoticeList()
    var archived: [ArchivedItem] = []
    /// The entities whose cached replies must be erased.
    var forgotten: [UInt64] = []
    /// The leader's state hash after an earlier record, for its followers to compare.
    var check: StateCheck?
    /// Applied after `changes`. An empty list takes no bytes, which is the encoding of format 23.
    var history: [HistoryChange] = []

    init(time: Instant, cause: Cause = .work) {
        self.time = time
        self.cause = cause
    }

    /// Merges the record of a later decision into this one.
    mutating func join(_ later: ShardRecord) {
        time = later.time
        for mark in later.marks {
            if let place = marks.firstIndex(where: { $0.shard == mark.shard }) {
                marks[place] = mark
            } else {
                marks.append(mark)
            }
        }
        changes.join(later.changes)
        outgoing.join(later.outgoing)
        kept.join(later.kept)
        notices.append(later.notices)
        archived.join(later.archived)
        forgotten.join(later.forgotten)
        history.join(later.history)
    }

    /// Whether the record of a decision takes a message from a stream or from the held ones.
    var consumesMessage: Bool { !marks.isEmpty || !history.isEmpty }

    /// Returns whether one of the next few changes is to the same entity, as after local messages. Work that is needed
    /// once for each entity can then be left to that change.
    func changesAgain(after index: Int) -> Bool {
        (index + 1..<min(index + 5, changes.count)).contains { changes[$0].entity == changes[index].entity }
    }

    /// Whether a client usually waits for one of its events.
    var hasAwaitedEvent: Bool { notices.decoded().contains { $0.isAwaited } }

    /// About how many bytes it takes.
    var size: Int {
        var decisions = notices.count * 256
        for change in changes { decisions += change.events.count + 32 }
        for message in outgoing { decisions += message.payload.count + 64 }
        for cached in kept { decisions += cached.reply.count + 64 }
        for record in archived { decisions += record.content.content.count + 64 }
        return history.reduce(decisions) { $0 + $1.size }
    }

    /// The number of an encoded record, without the rest.
    static func number(of bytes: [UInt8]) -> UInt64? {
        var reader = ByteReader(bytes)
        return try? reader.read(UInt64.self)
    }

    func encode(into writer: inout ByteWriter) {
        writer.write(number)
        writer.write(time)
        switch cause {
        case .genesis(let epoch):
            writer.write(UInt8(0))
            writer.write(epoch)
        case .work: writer.write(UInt8(1))
        case .peer(let shard, let epoch):
            writer.write(UInt8(2))
            writer.write(shard.number)
            writer.write(epoch)
        case .format(let format):
            writer.write(UInt8(3))
            writer.write(format)
        case .feedExpiry(let cutoff):
            writer.require(.v24)
            writer.write(UInt8(4))
            writer.write(cutoff)
        case .archive(let change):
            writer.require(.v25)
            writer.write(UInt8(6))
            writer.write(change)
        case .peers(let epochs):
            writer.require(.v25)
            writer.write(UInt8(7))
            ShardStreams.write(epochs, into: &writer)
        }
        writer.write(marks)
        writer.write(trims)
        writer.write(changes)
        writer.write(outgoing)
        writer.write(kept)
        writer.write(notices)
        writer.write(archived)
        writer.writeCount(forgotten.count)
        for owner in forgotten { writer.write(owner) }
        writer.write(check)
        let hasRoutes = outgoing.contains { $0.route != nil }
        if !history.isEmpty || hasRoutes { writer.write(history) }
        guard hasRoutes else { return }
        writer.require(.v25)
        for message in outgoing { writer.writeVariable(message.route.map { UInt64($0.number) + 1 } ?? 0) }
    }

    init(from reader: inout ByteReader) throws(WireError) {
        number = try reader.read(UInt64.self)
        time = try reader.readInstant()
        switch try reader.read(UInt8.self) {
        case 0: cause = .genesis(epoch: try reader.read(UInt64.self))
        case 1: cause = .work
        case 2: cause = .peer(ShardID(try reader.read(UInt32.self)), epoch: try reader.read(UInt64.self))
        case 3: cause = .format(try reader.read())
        case 4: cause = .feedExpiry(before: try reader.readInstant())
        case 6: cause = .archive(try reader.read())
        case 7: cause = .peers(try ShardStreams.readTable(from: &reader))
        case let tag: throw .unknownTag("record cause", Int(tag))
        }
        marks = try reader.readList()
        trims = try reader.readList()
        changes = try reader.readList()
        outgoing = try reader.readList()
        kept = try reader.readList()
        notices = try reader.read()
        archived = try reader.readList()
        for _ in 0..<(try reader.readCount(each: 8)) { forgotten.append(try reader.read(UInt64.self)) }
        check = try reader.readOptional()
        guard reader.remaining > 0 else { return }
        history = try reader.readList()
        guard !history.isEmpty || reader.remaining > 0 else { throw .trailingBytes(1) }
        if reader.remaining > 0 { try readRoutes(from: &reader) }
    }

    private mutating func readRoutes(from reader: inout ByteReader) throws(WireError) {
        let remaining = reader.remaining
        for index in outgoing.indices {
            let number = try reader.readVariable()
            guard number <= ShardMap.groupLimit else { throw .unknownTag("route of a message", Int(clamping: number)) }
            if number > 0 { outgoing[index].route = ShardID(UInt32(number - 1)) }
        }
        guard outgoing.contains(where: { $0.route != nil }) else { throw .trailingBytes(remaining) }
    }
}

extension ShardRecord.Change {
    func encode(into writer: inout ByteWriter) {
        writer.write(entity)
        writer.write(time)
        writer.write(bytes: events)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        entity = try reader.read()
        time = try reader.readInstant()
        events = try reader.readBytes()
    }
}

extension ShardRecord.StreamPlace {
    func encode(into writer: inout ByteWriter) {
        writer.write(shard.number)
        writer.writeVariable(sequence)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        shard = ShardID(try reader.read(UInt32.self))
        sequence = try reader.readVariable()
    }
}

extension ShardRecord.ArchivedItem {
    func encode(into writer: inout ByteWriter) {
        writer.write(entity)
        writer.write(content)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        entity = try reader.read()
        content = try reader.read()
    }
}

extension ShardRecord.CachedReply {
    func encode(into writer: inout ByteWriter) {
        writer.write(key)
        writer.write(bytes: reply)
        writer.write(owner)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        key = try reader.read()
        reply = try reader.readBytes()
        owner = try reader.read(UInt64.self)
    }
}

extension Array {
    /// Appends; where one of the two is empty, as with most lists of a record, nothing is copied.
    @inline(__always) mutating func join(_ later: [Element]) {
        guard !later.isEmpty else { return }
        if isEmpty { self = later } else { self += later }
    }
}
