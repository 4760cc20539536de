public import NodeLog
public import Primitives
internal import Synchronization

/// A request for a page of an entity's archived entries, newest first.
struct ArchivePage: WireValue, Equatable {
    static let limit = 200
    /// A page ends early at this size, so that it stays far below the frame limit.
    static let bytes = 1 << 20

    var entity: EntityID
    /// All entries of the page precede this position.
    var before: ArchivePlace
    var count: Int

    init(_ entity: EntityID, before: ArchivePlace, count: Int) {
        self.entity = entity
        self.before = before
        self.count = min(max(count, 1), Self.limit)
    }

    func encode(into writer: inout ByteWriter) {
        writer.write(entity)
        before.encode(into: &writer)
        writer.write(UInt16(count))
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            try reader.read(), before: try ArchivePlace(from: &reader), count: Int(try reader.read(UInt16.self)))
    }
}

/// A range of an archive file's raw bytes.
struct ArchivePiece: WireValue, Equatable {
    var name: ArchiveName
    var total: UInt64
    var bytes: [UInt8]

    init(name: ArchiveName, total: UInt64, bytes: [UInt8]) {
        self.name = name
        self.total = total
        self.bytes = bytes
    }

    func encode(into writer: inout ByteWriter) {
        name.encode(into: &writer)
        writer.writeVariable(total)
        writer.write(bytes: bytes)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        name = try ArchiveName(from: &reader)
        total = try reader.readVariable()
        bytes = try reader.readBytes()
    }
}

/// Schedules the check and repair of shards' archives, one shard at a time.
final class ArchiveRepair: Sendable {
    /// The ticks between two checks. A check covers one shard, because it costs a directory listing.
    private static let ticks = 2
    private let state = Mutex((tick: 0, turn: 0, isBusy: false, urgent: [UInt32]()))
    /// The shards whose files are being verified.
    let verifying = Mutex<Set<ShardID>>([])

    /// Returns the shard to check, if a check is due. No other check starts until ``end()``.
    func begin(among shards: [Shard]) -> Shard? {
        state.withLock { state in
            state.tick += 1
            guard !state.isBusy, !shards.isEmpty else { return nil }
            // The ticks between regular checks are used for urgent groups.
            if state.tick < Self.ticks {
                guard let group = state.urgent.popLast() else { return nil }
                let shard = shards.first { $0.id.number == group }
                state.isBusy = shard != nil
                return shard
            }
            state.tick = 0
            state.turn = state.turn + 1
            state.isBusy = true
            return shards[state.turn % shards.count]
        }
    }

    /// Marks groups as urgent, because other work is waiting for their missing files.
    func hurry(_ groups: Set<UInt32>) {
        state.withLock { $0.urgent = groups.subtracting($0.urgent).sorted() + $0.urgent }
    }

    func end() { state.withLock { $0.isBusy = false } }
}

/// Reading entities' archives, and repairing the archive of a replica.
extension ClusterNode {
    /// Returns an entity's newest archived entries before a position, newest first.
    ///
    /// Queries the shard's leader first and then the other replicas, so that one damaged copy loses nothing.
    /// - Parameter limit: at most 200.
    /// - Throws: ``CallError`` if no replica can serve the page.
    public func archived(
        _ limit: Int, of entity: EntityID, before place: ArchivePlace = .end
    ) async throws -> [ArchivedEntry] {
        reportInheritedGaps(of: entity)
        let page = ArchivePage(entity, before: place, count: limit)
        return try await entries(.archived(page), of: settings.map.shard(of: entity))
    }

    /// Returns the reply of the first replica that can serve the request, starting with the leader.
    func entries(_ request: NodeRequest, of shard: ShardID) async throws -> [ArchivedEntry] {
        let leader = leader(of: shard)
        var failure = CallError.notExecuted(.notConnected)
        for peer in [leader].compactMap(\.self) + map.replicas(of: shard).filter({ $0 != leader }) {
            do {
                if let entries = Self.page(try await ask(request, of: peer), of: shard) { return entries }
            } catch let error as CallError {
                failure = error
            }
        }
        throw failure
    }

    /// Like ``archived(_:of:before:)``, but includes everything committed before the call. Only the leader may serve
    /// it.
    public func archivedByLeader(
        _ limit: Int, of entity: EntityID, before place: ArchivePlace
    ) async throws -> [ArchivedEntry] {
        reportInheritedGaps(of: entity)
        let page = ArchivePage(entity, before: place, count: limit)
        let shard = settings.map.shard(of: entity)
        guard let leader = leader(of: shard), let answer = try? await ask(.archivedByLeader(page), of: leader),
            let entries = Self.page(answer, of: shard)
        else { throw CallError.notExecuted(.notConnected) }
        return entries
    }

    /// Like ``archived(_:of:before:)``, but includes everything up to the entity's entry at the time `newest`. Another
    /// replica may serve it instead of the leader only if it has that entry.
    public func archived(
        _ limit: Int, of entity: EntityID, before place: ArchivePlace, upTo newest: Instant
    ) async throws -> [ArchivedEntry] {
        if let entries = try? await archivedByLeader(limit, of: entity, before: place) { return entries }
        let probe = ArchivePage(entity, before: ArchivePlace(time: newest.microseconds, number: .max), count: 1)
        let shard = settings.map.shard(of: entity)
        for peer in map.replicas(of: shard) {
            guard let found = try? await ask(.archived(probe), of: peer),
                Self.entries(found)?.first?.place.time == newest.microseconds,
                let answer = try? await ask(.archived(ArchivePage(entity, before: place, count: limit)), of: peer),
                let entries = Self.page(answer, of: shard)
            else { continue }
            return entries
        }
        throw CallError.notExecuted(.notConnected)
    }

    /// Returns the newest of the entries that this node's replica has in memory. Any entry can be missing.
    public func archivedInMemory(_ limit: Int, of entity: EntityID) async -> [ArchivedEntry] {
        guard let shard = shard(settings.map.shard(of: entity)) else { return [] }
        let page = ArchivePage(entity, before: .end, count: limit)
        return await withCheckedContinuation { continuation in
            shard.enter { continuation.resume(returning: page.cut($0.archived(page)?.entries ?? [])) }
        }
    }

    func readAsLeader(_ page: ArchivePage, _ complete: @escaping @Sendable ([UInt8]) -> Void) {
        confirm(settings.map.shard(of: page.entity)) { [self] progress in
            if progress == nil { complete(Self.answer(nil)) } else { read(page, complete) }
        }
    }

    /// Completes with an encoded page, or with an encoded nil if this replica cannot serve it.
    func read(_ page: ArchivePage, _ complete: @escaping @Sendable ([UInt8]) -> Void) {
        let source = settings.map.shard(of: page.entity)
        guard let shard = shard(source) else { return complete(Self.answer(nil)) }
        shard.enter { [world] shard in
            guard let newest = shard.archived(page) else { return complete(Self.answer(nil)) }
            guard !newest.parts.isEmpty, let snapshotStorage = world.snapshotStorage else {
                return complete(Self.answer(page.cut(newest.entries)))
            }
            snapshotStorage.read { reader in
                do throws(ArchiveError) {
                    let older = try reader.newest(
                        page.count, of: ShardArchive.owner(page.entity), before: page.before, group: source.number,
                        parts: newest.parts)
                    let gaps = try reader.recentGaps(group: source.number, parts: newest.parts)
                    // Gaps exist only from format 25, whose nodes read this second list.
                    complete(Self.answer(page.cut(newest.entries + older)) + (gaps.isEmpty ? [] : Self.answer(gaps)))
                } catch {
                    // The caller tries another replica. Archive repair fetches the missing file for this one.
                    complete(Self.answer(nil))
                    snapshotStorage.run { [error] in $0.noteFailedRead(error, group: source.number) }
                }
            }
        }
    }

    static func answer(_ entries: [ArchivedEntry]?) -> [UInt8] {
        var writer = ByteWriter()
        writer.write(entries != nil)
        writer.writeCount(entries?.count ?? 0)
        for entry in entries ?? [] { entry.encode(into: &writer) }
        return writer.bytes
    }

    /// Reads all of an entity's archived entries from this replica, for invariant checks. Yields nil if it cannot.
    package func archivedHere(
        _ entity: EntityID, before place: ArchivePlace = .end,
        _ complete: @escaping @Sendable ([ArchivedEntry]?) -> Void
    ) {
        read(ArchivePage(entity, before: place, count: ArchivePage.limit)) { [weak self] bytes in
            guard let page = Self.entries(bytes) else { return complete(nil) }
            guard let last = page.last, let self else { return complete(page) }
            archivedHere(entity, before: last.place) { rest in complete(rest.map { page + $0 }) }
        }
    }

    static func entries(_ answer: [UInt8]) -> [ArchivedEntry]? {
        var reader = ByteReader(answer)
        return entries(from: &reader)
    }

    /// Decodes the entries of a page, and reports the gaps that follow them to ``ArchiveGaps``.
    private static func page(_ answer: [UInt8], of shard: ShardID) -> [ArchivedEntry]? {
        var reader = ByteReader(answer)
        guard let page = entries(from: &reader) else { return nil }
        ArchiveGaps.report((entries(from: &reader) ?? []).map { ArchiveGap(at: $0.place, in: shard) })
        return page
    }

    private static func entries(from reader: inout ByteReader) -> [ArchivedEntry]? {
        guard (try? reader.readFlag()) == true, let count = try? reader.readCount(each: 4) else { return nil }
        var entries: [ArchivedEntry] = []
        for _ in 0..<count {
            guard let entry = try? ArchivedEntry(from: &reader) else { return nil }
            entries.append(entry)
        }
        return entries
    }

    // MARK: Files

    /// Writes a completed part, and merges files if there are enough.
    func keep(_ part: ArchivePart, of shard: ShardID) {
        if settings.planted == .forgetParts { return }
        guard let snapshotStorage = world.snapshotStorage else { return }
        let entered = self.shard(shard)
        entered?.enter { $0.leaves(part) }
        snapshotStorage.run { files in
            if files.store(part, group: shard.number) { entered?.enter { $0.isWritten(part.number) } }
            files.tidy(after: part)
        }
    }

    func read(_ shard: ShardID, _ part: UInt64, _ offset: UInt64, _ complete: @escaping @Sendable ([UInt8]) -> Void) {
        guard let snapshotStorage = world.snapshotStorage else { return complete([0]) }
        snapshotStorage.run { files in
            var writer = ByteWriter()
            writer.write(files.archivePiece(holding: part, group: shard.number, at: offset))
            complete(writer.bytes)
        }
    }

    /// Periodically checks that this node has all parts of an archive, and continues merging.
    func repairArchives() {
        if let shard = archiveRepair.begin(among: shardsInOrder) { repair(shard) }
    }

    /// Verifies all archive files of a shard, yielding between files. Missing or damaged files are fetched soon after.
    /// - Parameter whole: called only if nothing is missing or damaged, and no other verification of the shard is
    ///   running.
    func verifyArchive(of id: ShardID, whole: @escaping @Sendable () -> Void) {
        guard let snapshotStorage = world.snapshotStorage else { return whole() }
        guard let shard = shard(id), archiveRepair.verifying.withLock({ $0.insert(id).inserted }) else { return }
        @Sendable func end(isWhole: Bool) {
            archiveRepair.verifying.withLock { _ = $0.remove(id) }
            if isWhole { whole() }
        }
        @Sendable func verify(_ ranges: [Range<UInt64>]) {
            guard let first = ranges.joined().first else { return end(isWhole: true) }
            snapshotStorage.run { files in
                guard let next = files.verify(first, group: id.number) else { return end(isWhole: false) }
                verify(ranges.map { $0.clamped(to: next..<UInt64.max) })
            }
        }
        shard.enter { verify($0.archiveParts) }
    }

    private func repair(_ shard: Shard, from first: UInt64 = 0) {
        guard let snapshotStorage = world.snapshotStorage else { return archiveRepair.end() }
        shard.enter { [weak self] entered in
            let (id, ranges) = (entered.id, entered.archiveParts)
            snapshotStorage.run { [weak self] files in
                guard let self else { return }
                archiveRepair.hurry(exchange(&files.lacking, with: []))
                files.tidy()
                for parts in ranges {
                    if files.settle(group: id.number) { shard.enter { $0.isWritten(parts.upperBound - 1) } }
                    files.retain(from: parts.lowerBound, group: id.number)
                }
                let missing = ranges.compactMap {
                    files.missingPart(group: id.number, of: $0.clamped(to: first..<UInt64.max))
                }
                guard let part = missing.first else {
                    if first == 0 { files.blocked.remove(id.number) }
                    return archiveRepair.end()
                }
                let map = map
                fetch(part, of: shard, at: 0, from: map.nodes.filter { $0 != self.id && map.hosts($0, id) }[...])
            }
        }
    }

    /// Fetches the file that contains a part from the first of these peers that has it.
    private func fetch(_ part: UInt64, of shard: Shard, at offset: UInt64, from peers: ArraySlice<NodeID>) {
        guard let snapshotStorage = world.snapshotStorage else { return archiveRepair.end() }
        guard let peer = peers.first else {
            // No peer has this part. Rebuild it, or skip it so that later gaps are still repaired.
            return snapshotStorage.run { [weak self] files in
                let later = try? files.archive.names(group: shard.id.number).first { $0.first > part }
                let series = ArchiveSeries.allCases.first { $0.firstPart > part }
                let next = [later?.first, series?.firstPart].compactMap(\.self).min()
                guard let self else { return }
                @Sendable func resume(isRebuilt: Bool) {
                    guard let first = isRebuilt ? part + 1 : next else { return self.archiveRepair.end() }
                    self.repair(shard, from: first)
                }
                guard files.blocked.contains(shard.id.number) else { return resume(isRebuilt: false) }
                rebuild(part, of: shard, resume)
            }
        }
        ask(.archiveFile(shard.id, part: part, offset: offset), of: peer) { [weak self] answer in
            guard let self else { return }
            guard case .success(let bytes) = answer, let piece = Self.piece(bytes), piece.name.parts.contains(part)
            else {
                return fetch(part, of: shard, at: 0, from: peers.dropFirst())
            }
            snapshotStorage.run { files in
                switch files.take(piece, at: offset, group: shard.id.number) {
                case .next(let next): self.fetch(part, of: shard, at: next, from: peers)
                case .complete: self.repair(shard, from: part + 1)
                case .failed: self.fetch(part, of: shard, at: 0, from: peers.dropFirst())
                }
            }
        }
    }

    private static func piece(_ bytes: [UInt8]) -> ArchivePiece? {
        var reader = ByteReader(bytes)
        // Treat an undecodable reply as a missing piece.
        return (try? reader.readOptional(ArchivePiece.self)).flatMap(\.self)
    }
}

extension [ArchivedEntry] {
    /// Whether this is the archive's oldest page: it is shorter than requested, and the byte limit did not cut it.
    public func isLastPage(askedFor limit: Int) -> Bool {
        count < Swift.min(limit, ArchivePage.limit) && reduce(0) { $0 + $1.size } < ArchivePage.bytes
    }
}

extension ArchivePage {
    /// Returns the newest entries that fit the page, without duplicates: a part may have been completed between two
    /// reads.
    fileprivate func cut(_ entries: [ArchivedEntry]) -> [ArchivedEntry] {
        var remainingBytes = Self.bytes
        return Array(
            entries.distinct.sorted { $0.place > $1.place }.prefix(count).prefix { entry in
                defer { remainingBytes -= entry.size }
                return remainingBytes > 0
            })
    }
}
