internal import Cluster
internal import NodeLog
internal import Primitives
internal import Routing

/// Exports the audit. It scans the shards' archives, because no list has the erased customers, whose trails remain.
extension BackupReader {
    private static let scansPerPage = 32

    /// - Parameter place: its `after` has the number of a source, a space, and the key of the last entity that was read.
    func audit(after place: BackupPlace, _ node: ClusterNode) async throws -> Page {
        let map = node.map
        let origins = [AuditTrail.configuration, .cluster].compactMap(\.origin)
        let sources: [(kind: EntityKind, shard: ShardID)] =
            origins.map { ($0.kind, map.shard(of: $0)) } + map.shards.map { (EntityKind.audit, $0) }
        var number = Int(place.after.prefix { $0 != " " }) ?? 0
        var key = String(place.after.drop { $0 != " " }.dropFirst())
        var position = place.rest.map { ArchivePlace(time: $0.time, number: $0.number) } ?? .end
        var records: [BackupRecord] = []
        for _ in 0..<Self.scansPerPage where records.reduce(0, { $0 + $1.content.count }) < Self.bytesPerPage {
            guard sources.indices.contains(number) else { return (records, nil) }
            let (kind, shard) = sources[number]
            let found = try await node.archived(of: kind, in: shard, after: key, position)
            for (key, entries) in Dictionary(grouping: found, by: \.key).sorted(by: { $0.key < $1.key }) {
                guard let trail = AuditTrail(of: EntityID(kind, key)) else { continue }
                let kept = try await unexpired(entries.map(\.entry), of: trail)
                records += Self.batches(of: kept).map { .init(.audit, id: trail.name, content: $0) }
            }
            if found.isEmpty { number += 1 }
            key = found.last?.key ?? ""
            let isExported = AuditTrail(of: EntityID(kind, key)) != nil
            position = (isExported ? found.last?.entry.place : nil) ?? .end
        }
        let rest = BackupPlace.Rest(time: position.time, number: position.number)
        return (records, BackupPlace(.audit, after: "\(number) \(key)", rest: rest))
    }

    private func unexpired(_ entries: [ArchivedEntry], of trail: AuditTrail) async throws -> [ArchivedEntry] {
        guard var expiry = auditExpiry else { return entries }
        var kept: [ArchivedEntry] = []
        for entry in entries {
            let time = Instant(microseconds: entry.place.time)
            if try await expiry.keeps(time, accessing: trail.customer) { kept.append(entry) }
        }
        return kept
    }
}
