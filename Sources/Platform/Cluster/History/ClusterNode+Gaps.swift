internal import NodeLog
internal import Primitives

/// Giving up a part of the journeys or the feed that no replica has whole, once a read or a transfer needs it.
///
/// One replica replaces a journey file, and the others fetch it. A feed expires up to the gap, so that its consumers
/// learn that they have missed events.
extension ClusterNode {
    /// The most gaps that a shard reports, newest first.
    private static let gapLimit = 8_192

    /// A replica's report on a part that it lacks. The first replica with the highest value replaces the file.
    private enum Remains: UInt8 {
        case notReached, nothing, damagedCopy
    }

    /// Returns a name for each gap in the journeys, transcripts and audit entries that have not expired.
    /// - Throws: ``CallError`` if no replica of a shard can read its archive.
    package func archiveGaps() async throws -> [String] {
        guard format >= .v25 else { return [] }
        var names: [String] = []
        for shard in settings.map.groups where shard.number < settings.map.shardCount {
            names += try await entries(.gaps(shard), of: shard).map { ArchiveGap(at: $0.place, in: shard).name }
        }
        return names
    }

    /// Completes with the marks of this replica's gaps, or with nil if it cannot read them.
    func readGaps(of source: ShardID, _ complete: @escaping @Sendable ([ArchivedEntry]?) -> Void) {
        guard let shard = shard(source) else { return complete(nil) }
        guard let storage = world.snapshotStorage else { return complete([]) }
        shard.enter { shard in
            guard shard.feedHead != nil else { return complete(nil) }
            let all = shard.parts(in: .entities)
            let parts = all.prefix { shard.unwrittenPart($0) == nil }
            storage.read { reader in
                do throws(ArchiveError) {
                    let marks = try reader.newest(
                        Self.gapLimit, of: ArchiveStore.gapOwner, group: source.number, parts: parts)
                    complete(marks.filter { all.contains($0.place.number) })
                } catch {
                    complete(nil)
                    storage.run { [error] in $0.noteFailedRead(error, group: source.number) }
                }
            }
        }
    }

    /// Completes with one byte if this replica is certain that it lacks a part that has not expired, or else with none.
    func reportRemains(of part: UInt64, in source: ShardID, _ complete: @escaping @Sendable ([UInt8]) -> Void) {
        guard part < .max, let shard = shard(source), let storage = world.snapshotStorage else { return complete([]) }
        shard.enter { shard in
            let parts = shard.parts(in: ArchiveSeries(part: part))
            guard part >= parts.lowerBound, shard.unwrittenPart(part) == nil else { return complete([]) }
            storage.run { files in
                guard files.missingPart(group: source.number, of: part..<part + 1) != nil,
                    let hasCopy = try? files.archive.hasDamagedCopy(of: part, group: source.number)
                else { return complete([]) }
                guard parts.contains(part) else { return complete([Remains.notReached.rawValue]) }
                // This may be the replica that has to act.
                files.noteBlocked(source.number)
                complete([(hasCopy ? Remains.damagedCopy : .nothing).rawValue])
            }
        }
    }

    /// Completes with false unless all hosts confirm the loss, and this node is the one that acts on it.
    func giveUp(
        _ part: UInt64, of shard: Shard, hosts: ArraySlice<NodeID>, best: (node: NodeID, remains: UInt8)? = nil,
        _ complete: @escaping @Sendable (Bool) -> Void
    ) {
        guard let host = hosts.first else {
            guard let best else { return complete(false) }
            if ArchiveSeries(part: part) == .feed { return expireFeed(through: part, of: shard, complete) }
            return best.node == id ? replace(part, of: shard.id, complete) : complete(false)
        }
        ask(.remains(shard.id, part: part), of: host) { [weak self] reply in
            guard let remains = (try? reply.get())?.first else { return complete(false) }
            let isBetter = remains > best?.remains ?? Remains.notReached.rawValue
            self?.giveUp(part, of: shard, hosts: hosts.dropFirst(), best: isBetter ? (host, remains) : best, complete)
        }
    }

    private func expireFeed(through part: UInt64, of shard: Shard, _ complete: @escaping @Sendable (Bool) -> Void) {
        shard.enter { shard in
            var isLogged = false
            shard.input { isLogged = $0.expireFeed(throughLost: part, at: $1) }
            complete(isLogged)
        }
    }

    private func replace(_ part: UInt64, of source: ShardID, _ complete: @escaping @Sendable (Bool) -> Void) {
        guard let storage = world.snapshotStorage else { return complete(false) }
        let time = world.entityClock.now.microseconds
        storage.run { [self] files in
            do throws(ArchiveError) {
                if let gap = try files.archive.replace(part, group: source.number, at: time) {
                    settings.dataLost(
                        "no replica has an archive file whole, so journeys, transcripts and audit entries now have "
                            + "the gap \(ArchiveGap(at: gap, in: source).name). Keep a backup from before it")
                }
                complete(true)
            } catch { complete(false) }
        }
    }
}

extension Shard {
    fileprivate func parts(in series: ArchiveSeries) -> Range<UInt64> {
        archiveParts.first { ArchiveSeries(part: $0.lowerBound) == series } ?? series.firstPart..<series.firstPart
    }
}
