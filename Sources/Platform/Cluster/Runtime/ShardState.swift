internal import Primitives

/// The state that results from a shard's committed records, apart from its entities. It is the same on every replica.
struct ShardState {
    /// The index of the last applied record.
    var index: UInt64 = 0
    var time = Instant.zero
    /// The recovery epoch of the shard; 0 before its first record.
    var epoch: UInt64 = 0
    /// The format of the records from here on. It changes at the same index on every replica.
    var format = FormatVersion.v23
    var streams = ShardStreams()
    var requests = ReplyCache()
    var archive = ShardArchive()
    /// Empty below format 24.
    var feed = ShardFeed()
    var history = ShardHistory()
    /// These two are empty below format 25.
    var large = LargeRecords()
    var preserved = PreservedEntries()

    /// The archive parts of the series that format 23 does not have.
    var laterSeries: [Range<UInt64>] { [feed.parts] + history.parts }

    /// Applies everything in a record except the changes of entities.
    mutating func apply(_ record: ShardRecord, index: UInt64, map: ShardMap, planted: PlantedBug?) {
        self.index = index
        time = max(time, record.time)
        if case .genesis(let epoch) = record.cause { self.epoch = epoch }
        if case .format(let format) = record.cause {
            if self.format < .v24 { feed.expiredIndex = index }
            self.format = format
        }
        if case .feedExpiry(let cutoff) = record.cause { feed.expire(before: cutoff, at: time) }
        if case .archive(let change) = record.cause { apply(change) }
        streams.apply(record, map: map, planted: planted)
        for item in record.archived { archive.add(item.content, of: item.entity, at: record.time) }
        requests.forget(record.forgotten, shardCount: map.shardCount)
        for kept in record.kept where planted != .forgetRequests { requests.keep(kept, at: record.time) }
        if !record.kept.isEmpty { requests.trim(at: record.time) }
    }

    private mutating func apply(_ change: ArchiveChange) {
        switch change {
        case .preserve(let entity, let entries): preserved.add(entries, of: entity)
        case .release(let entities): for entity in entities { preserved.remove(entity) }
        case .expire(let part): archive.drop(before: part)
        }
    }
}

/// The beginning of a snapshot; the entities follow.
extension ShardState {
    /// Writes the part before ``ReplyCache/placedTables``.
    func encodeStart(into writer: inout ByteWriter) {
        // The snapshot's version is the floor of its format.
        writer.write(UInt8(format.floor))
        writer.write(time)
        writer.write(epoch)
        writer.write(streams)
        requests.encodeStart(into: &writer)
    }

    /// Writes the part after those tables.
    func encodeEnd(into writer: inout ByteWriter) {
        writer.write(archive)
        guard format >= .v24 else { return }
        writer.write(feed)
        writer.write(history)
        let hasAddition = !large.isEmpty || !preserved.byEntity.isEmpty || history.idle.current.lastEntry > 0
        writer.writeAddedField(isPresent: hasAddition, since: .v25)
        guard hasAddition else { return }
        writer.write(large)
        writer.write(preserved)
        writer.write(history.idle)
    }

    init(fromSnapshot reader: inout ByteReader, index: UInt64) throws(WireError) {
        let version = try reader.read(UInt8.self)
        guard let format = FormatVersion(floor: UInt32(version)) else {
            throw .unknownTag("snapshot version", Int(version))
        }
        self.format = format
        self.index = index
        time = try reader.readInstant()
        epoch = try reader.read(UInt64.self)
        streams = try reader.read()
        requests = try ReplyCache(from: &reader)
        archive = try reader.read()
        guard format >= .v24 else { return }
        feed = try reader.read()
        history = try reader.read()
        guard try reader.readAddedField(of: "shard state") else { return }
        large = try reader.read()
        preserved = try reader.read()
        history.idle = try reader.read()
    }
}

/// The effects of the leader's uncommitted records, on top of the ``ShardState``. Discarded when the leadership ends.
struct ShardOverlay {
    struct Kept {
        let body: UInt64
        let reply: [UInt8]
        /// The record that carries it.
        let number: UInt64
    }

    var time: Instant
    var epoch: UInt64
    var format: FormatVersion
    var marks: [ShardID: UInt64]
    var epochs: [ShardID: UInt64]
    /// The first epochs that other shards have announced, until they are logged together.
    var announced: [ShardID: UInt64] = [:]
    /// The shards that have sent an epoch other than the known one (nil if they sent several), with the time of the
    /// next epoch query and the number of queries left.
    var disputes: [ShardID: (epoch: UInt64?, due: Instant, left: Int)] = [:]
    /// The acknowledged messages that the next record will drop.
    var trims: [ShardID: UInt64] = [:]
    var requests: [String: Kept] = [:]
    /// Entities whose eviction, restore or deletion is not committed yet.
    var moving: Set<EntityID> = []
    var held: HeldMessages
    var idle = IdleCandidates()
    /// Evicted entities that no replica could read recently.
    var unreadable: Set<EntityID> = []
    /// The held messages, as of the last tick, whose targets are unreadable or are working through a backlog.
    var heldBacklog = 0
    /// The new epochs of recovered shards whose reconciliation waits for format 25, or for the directory.
    var postponed: [ShardID: UInt64] = [:]
    /// The permit under which a backlog of evicted entities is being deleted, and its last tick.
    var deletion: (permit: RetentionPermit, until: Int)?

    init(over state: ShardState) {
        time = state.time
        epoch = state.epoch
        format = state.format
        marks = state.streams.marks
        epochs = state.streams.epochs
        held = state.history.held
    }

    /// Adds the effects of a decision that goes into the record with this number.
    mutating func note(_ decided: ShardRecord, number: UInt64, stubs: StubTable) {
        time = max(time, decided.time)
        if case .genesis(let epoch) = decided.cause { self.epoch = epoch }
        if case .format(let format) = decided.cause { self.format = format }
        for change in decided.history {
            held.apply(change, stubs: stubs)
            if let entity = change.movedEntity { moving.insert(entity) }
        }
        for kept in decided.kept {
            requests[kept.key.scope] = Kept(body: kept.key.body, reply: kept.reply, number: number)
        }
    }
}
