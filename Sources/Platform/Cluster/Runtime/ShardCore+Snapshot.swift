internal import Primitives

/// A snapshot that is being encoded one slice at a time. An entity that changes meanwhile is encoded before the change.
struct SnapshotInSlices {
    /// The snapshot has the state after this index.
    let index: UInt64
    /// The archive parts as of ``index``.
    let parts: Range<UInt64>
    let laterSeries: [Range<UInt64>]
    var writer: ByteWriter
    /// The tables of cached replies still to encode, one in each slice, and the bytes between them and the entities.
    var replies: [RequestTable]
    var afterReplies: [UInt8]
    /// The entities still to encode, in ascending order.
    var left: ArraySlice<EntityID>
    /// The earlier states of entities that have changed since ``index``.
    var early: [EntityID: [UInt8]] = [:]
    /// The pieces still to encode of large states, as of ``index``.
    var large: [EntityID: AnyIterator<[UInt8]>] = [:]
    /// The pieces encoded so far of the next entity. They are buffered because their total length is written first.
    var pieces: [[UInt8]] = []

    var isComplete: Bool { afterReplies.isEmpty && left.isEmpty }
}

/// Encoding and restoring a shard's committed state. The bytes are the same on every replica that has applied the same
/// records.
extension ShardCore {
    /// A slice ends after this many bytes or entities, which takes well under 5 ms.
    private static let slice = (bytes: 256 << 10, entities: 1_024)

    /// Starts to encode the current committed state.
    func beginSnapshot(through index: UInt64) {
        slices = sliced(through: index)
        effects.append(.continueSnapshot)
    }

    private func sliced(through index: UInt64) -> SnapshotInSlices {
        var writer = ByteWriter(reserving: 1 << 12)
        var end = ByteWriter(reserving: 1 << 12)
        state.encodeStart(into: &writer)
        state.encodeEnd(into: &end)
        let known = EntityID.sorted(packedEntities + cells.compactMap { $0.value.isCommitted ? $0.key : nil })
        end.writeCount(known.count)
        return SnapshotInSlices(
            index: index, parts: state.archive.parts, laterSeries: state.laterSeries, writer: writer,
            replies: state.requests.placedTables, afterReplies: end.take(), left: known[...])
    }

    /// Encodes the next slice. After the last one, passes the snapshot to the log.
    func continueSnapshot() {
        guard var slices else { return }
        // Keep the buffer uniquely referenced, or each slice would copy it.
        self.slices = nil
        write(into: &slices, bytes: Self.slice.bytes, entities: Self.slice.entities)
        if slices.isComplete {
            let state = CommittedState(
                bytes: slices.writer.take(), parts: slices.parts, laterSeries: slices.laterSeries)
            return log.snapshot(state, slices.index)
        }
        self.slices = slices
        effects.append(slices.pieces.isEmpty && slices.replies.isEmpty ? .continueSnapshot : .continueSnapshotLater)
    }

    private func write(into slices: inout SnapshotInSlices, bytes: Int, entities: Int) {
        guard slices.replies.isEmpty else { return slices.replies.removeFirst().encodeEntries(into: &slices.writer) }
        slices.writer.write(raw: exchange(&slices.afterReplies, with: []))
        let start = slices.writer.count
        let count = slices.left.count
        while let id = slices.left.first, slices.writer.count - start < bytes, count - slices.left.count < entities {
            if slices.large[id] == nil, slices.early[id] == nil { slices.large[id] = active(id)?.largeState?.pieces }
            if slices.large[id] != nil { return writePiece(of: id, into: &slices) }
            slices.left.removeFirst()
            slices.writer.write(id)
            slices.writer.write(bytes: slices.early.removeValue(forKey: id) ?? resident(id)?.encoded ?? [])
        }
    }

    private func writePiece(of id: EntityID, into slices: inout SnapshotInSlices) {
        if let piece = slices.large[id]?.next() { return slices.pieces.append(piece) }
        slices.large[id] = nil
        slices.left.removeFirst()
        slices.writer.write(id)
        slices.writer.writeCount(slices.pieces.reduce(0) { $0 + $1.count })
        for piece in exchange(&slices.pieces, with: []) { slices.writer.write(raw: piece) }
    }

    /// A hash of the committed state, for comparing replicas.
    var digest: ShardDigest {
        var slices = sliced(through: state.index)
        while !slices.isComplete { write(into: &slices, bytes: .max, entities: .max) }
        return ShardDigest(
            shard: settings.id, index: state.index, hash: StableHash.of(slices.writer.bytes),
            hasCorrectIndexes: hasCorrectIndexes())
    }

    /// Call before a committed event changes an entity.
    func willChange(_ entity: EntityID) {
        if isChecked { stateHash.touch(entity) }
        markIndexStale(entity)
        noteChange(of: entity)
        guard let first = slices?.left.first, entity >= first, slices?.early[entity] == nil,
            slices?.large[entity] == nil, let cell = active(entity), cell.isCommitted
        else { return }
        if let large = cell.largeState {
            slices?.large[entity] = large.pieces
        } else {
            slices?.early[entity] = cell.encoded
        }
    }

    /// Replaces the shard's state with a snapshot.
    func restore(_ bytes: [UInt8], index: UInt64) throws(WireError) {
        precondition(!isLeading, "a leader takes no snapshot")
        var reader = ByteReader(bytes)
        let restored = try ShardState(fromSnapshot: &reader, index: index)
        let count = try reader.readCount(each: 4)
        for id in cells.keys.sorted() { forget(id) }
        packedKeys = PackedStates()
        stateHash = StateHash()
        checks = []
        indexes = ShardIndexes()
        for _ in 0..<count {
            let id: EntityID = try reader.read()
            guard let cell = cell(id) else { throw .unknownTag("entity kind of a snapshot", Int(id.kind.rawValue)) }
            let bytes = try reader.readBytes()
            try cell.restore(bytes, key: id.key)
            arm(id, cell)
            indexes.update(id, from: .init(nil), to: .init(cell.committed))
            if cell.isPassivatable { passivate(id, cell, as: bytes) }
            stateHash.add(id, bytes, isPassivatable: cell.isPassivatable)
        }
        try reader.finish()
        rehashLargeStates()
        warm = []
        slices = nil
        if differs { effects.append(.compared(index: index, differs: false)) }
        differs = false
        state = restored
        overlay = ShardOverlay(over: restored)
        effects.append(.restored(index: index))
        if settings.needsRetentionPermit, state.format < .v25 { effects.append(.findStoredParts(state.archive.parts)) }
        // A snapshot does not show which of the orphans were committed.
        for orphan in orphans {
            for case .reply(let slot, _) in orphan.replies { refuse(slot, .outcomeUnknown("the leader changed")) }
        }
        orphans = []
    }
}
