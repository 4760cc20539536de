public import Consensus
public import NodeLog
internal import Primitives

/// The committed state of a group at a position of its log.
public struct GroupSnapshot: Sendable, Equatable {
    public let group: UInt32
    public let mark: SnapshotMark
    public let state: [UInt8]
    /// The archive parts that belong to the state.
    public let parts: Range<UInt64>
    /// The same for the feed and the history.
    public let laterSeries: [Range<UInt64>]

    public init(
        group: UInt32, mark: SnapshotMark, state: [UInt8], parts: Range<UInt64>, laterSeries: [Range<UInt64>] = []
    ) {
        self.group = group
        self.mark = mark
        self.state = state
        self.parts = parts
        self.laterSeries = laterSeries
    }

    var storedMark: StoredMark { StoredMark(index: mark.index, term: mark.term) }
}

/// The snapshot files of a node's groups. A snapshot is stored whole, and sent and received in pieces.
///
/// A file's header has the mark, with its configuration, and the range of archive parts. Its content is the state.
public struct SnapshotFiles {
    /// The result of receiving a piece from a peer.
    package enum Taken: Sendable, Equatable {
        /// The next piece must start here.
        case next(SnapshotPlace)
        /// The file is complete and installed, as are all of its archive parts.
        case complete(GroupSnapshot)
    }

    private let store: SnapshotStore
    /// The entities' archives, which are part of the state that a snapshot represents.
    package var archive: ArchiveStore
    /// The first retained part of each group and series, as last reported.
    var retained: [UInt32: [ArchiveSeries: UInt64]] = [:]
    /// Groups of which a part was needed and could not be read.
    var lacking: Set<UInt32> = []
    /// Groups in which a snapshot transfer, a move or a read of journeys or the feed waits for a missing part.
    var blocked: Set<UInt32> = []
    /// At most one incoming transfer for each group. A newer one replaces it.
    private var receivers: [UInt32: (mark: StoredMark, receiver: SnapshotReceiver)] = [:]

    public init(_ disk: any Disk) {
        store = SnapshotStore(disk)
        archive = ArchiveStore(disk)
    }

    package mutating func save(_ snapshot: GroupSnapshot) throws(SnapshotError) {
        // Write the waiting archive parts first, because the log may be truncated after this snapshot.
        do { try archive.settle(group: snapshot.group) } catch { throw .archive(error) }
        var header = ByteWriter()
        header.write(snapshot.mark)
        var parts = ByteWriter()
        snapshot.parts.encode(into: &parts)
        snapshot.laterSeries.encodeTrailing(into: &parts)
        let writer = try store.write(
            group: snapshot.group, mark: snapshot.storedMark, configuration: header.bytes, callerHeader: parts.bytes)
        try writer.append(snapshot.state)
        try writer.finish()
    }

    public func load(group: UInt32, mark: StoredMark) throws(SnapshotError) -> GroupSnapshot {
        let reader = try store.read(group: group, mark: mark)
        defer { reader.close() }
        var header = ByteReader(reader.configuration)
        let full: SnapshotMark
        do {
            full = try header.read()
            try header.finish()
        } catch { throw .damaged("group \(group) at index \(mark.index): \(error)") }
        guard full.index == mark.index, full.term == mark.term else {
            throw .damaged("group \(group) at index \(mark.index): its name and its mark differ")
        }
        var state: [UInt8] = []
        while let block = try reader.next() { state += block }
        let parts = try Self.parts(of: reader)
        return GroupSnapshot(group: group, mark: full, state: state, parts: parts.entities, laterSeries: parts.later)
    }

    private static func parts(
        of reader: SnapshotReader
    ) throws(SnapshotError) -> (entities: Range<UInt64>, later: [Range<UInt64>]) {
        var header = ByteReader(reader.callerHeader)
        do { return try (Range(from: &header), Array(trailing: &header)) } catch {
            throw .damaged("group \(reader.group) at index \(reader.mark.index): \(error)")
        }
    }

    /// Deletes a group's files.
    package mutating func forget(group: UInt32) {
        receivers.removeValue(forKey: group)?.receiver.discard()
        retained[group] = nil
        lacking.remove(group)
        blocked.remove(group)
        // Files that cannot be deleted contain only committed state, so they merely waste space.
        do { try store.forget(group: group) } catch {}
        do { try archive.forget(group: group) } catch {}
    }

    /// Removes what is older than the newest snapshot of a group.
    package mutating func purge(group: UInt32) throws(SnapshotError) {
        receivers.removeValue(forKey: group)?.receiver.discard()
        try store.purge(group: group)
    }

    /// Stores the node's shard map next to the snapshots.
    package func keep(_ map: ShardMap) throws(DiskError) { try store.keep(map.encoded, as: Self.mapName) }

    /// Returns the last stored map, if any.
    /// - Throws: ``WireError`` when it cannot be read, ``DiskError`` when the disk fails.
    public static func keptMap(on disk: any Disk) throws -> ShardMap? {
        try SnapshotStore(disk).kept(mapName).map { try ShardMap(decoding: $0) }
    }

    private static let mapName = "placement"

    /// Returns a range of a file's raw bytes.
    package mutating func piece(
        of group: UInt32, mark: StoredMark, at place: SnapshotPlace
    ) throws(SnapshotError) -> SnapshotPiece {
        let offset = place.offset
        let reader = try store.read(group: group, mark: mark)
        defer { reader.close() }
        // Take the list of parts from the snapshot, not from the directory, so that a new replica does not inherit this
        // one's gaps.
        let stored = try Self.parts(of: reader)
        let parts = retainedParts(of: stored.entities, group: group)
        let laterSeries = stored.later.map { retainedParts(of: $0, group: group) }
        do throws(ArchiveError) {
            if let part = place.part {
                let piece = try archive.piece(holding: part, group: group, at: offset)
                return SnapshotPiece(
                    shard: ShardID(group), mark: mark, file: piece.name, parts: parts, laterSeries: laterSeries,
                    total: piece.total, offset: offset, bytes: piece.bytes)
            }
        } catch {
            noteBlocked(group)
            throw .archive(error)
        }
        let total = try store.size(group: group, mark: mark)
        guard offset < total else { throw .misplaced(expected: total) }
        return SnapshotPiece(
            shard: ShardID(group), mark: mark, parts: parts, laterSeries: laterSeries, total: total, offset: offset,
            bytes: try store.piece(group: group, mark: mark, at: offset, count: LogLimits.snapshotBlockBytes))
    }

    /// Receives a piece from a peer. If its offset is wrong, the result says where to continue.
    package mutating func take(_ piece: SnapshotPiece) throws(SnapshotError) -> Taken {
        let group = piece.shard.number
        if let file = piece.file { return try take(piece, of: file) }
        // Archive parts come first, because crash recovery accepts any complete snapshot file without checking for
        // them.
        if let wanted = try missingPlace(piece) { return .next(wanted) }
        let receiver: SnapshotReceiver
        if let open = receivers[group], open.mark == piece.mark, open.receiver.totalBytes == piece.total {
            receiver = open.receiver
        } else {
            receivers.removeValue(forKey: group)?.receiver.discard()
            receiver = try store.receive(group: group, mark: piece.mark, totalBytes: piece.total)
            receivers[group] = (piece.mark, receiver)
        }
        do throws(SnapshotError) { try receiver.write(piece.bytes, at: piece.offset) } catch {
            guard case .misplaced(let expected) = error else {
                // After a failed sync, the file's content is unknown.
                receivers.removeValue(forKey: group)?.receiver.discard()
                throw error
            }
            return .next(SnapshotPlace(expected))
        }
        guard receiver.isComplete else { return .next(SnapshotPlace(receiver.offset)) }
        receivers[group] = nil
        do throws(SnapshotError) { try receiver.finish() } catch {
            receiver.discard()
            throw error
        }
        return .complete(try load(group: group, mark: piece.mark))
    }

    private mutating func take(_ piece: SnapshotPiece, of file: ArchiveName) throws(SnapshotError) -> Taken {
        do throws(ArchiveError) {
            let next = try archive.take(
                piece.bytes, of: file, at: piece.offset, total: piece.total, group: piece.shard.number)
            if let next { return .next(SnapshotPlace(part: file.first, next)) }
        } catch .misplaced(let expected) {
            return .next(SnapshotPlace(part: file.first, expected))
        } catch {
            throw .archive(error)
        }
        return .next(try missingPlace(piece) ?? SnapshotPlace())
    }

    /// Returns the first archive part that belongs to the snapshot and is missing here.
    private mutating func missingPlace(_ piece: SnapshotPiece) throws(SnapshotError) -> SnapshotPlace? {
        do throws(ArchiveError) {
            // Parts that wait in memory would be lost in a crash.
            try archive.settle(group: piece.shard.number)
            for parts in [piece.parts] + piece.laterSeries {
                if let part = try archive.missing(group: piece.shard.number, of: parts) {
                    return SnapshotPlace(part: part)
                }
            }
            return nil
        } catch { throw .archive(error) }
    }
}
