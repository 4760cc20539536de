package import NodeLog
package import Primitives

/// Reading the archives of all entities of a kind, also of those that have no state and so appear in no list.
extension ClusterNode {
    /// Returns the next entries in a shard, ordered by key and then oldest first. The page after the last one is empty.
    /// It needs format 26.
    /// - Parameter key: empty to start with the first entity.
    /// - Throws: ``CallError`` if no replica can serve the page.
    package func archived(
        of kind: EntityKind, in shard: ShardID, after key: String, _ place: ArchivePlace
    ) async throws -> [(key: String, entry: ArchivedEntry)] {
        let prefix = ShardArchive.owner(EntityID(kind, ""))
        let scan = ArchiveScan(prefix: prefix, after: prefix + key, place)
        return try await entries(.archiveScan(shard, scan), of: shard).map {
            (String($0.owner.dropFirst(prefix.count)), $0)
        }
    }

    /// Completes with a page, or with nil if this replica cannot serve it.
    func read(_ scan: ArchiveScan, in source: ShardID, _ complete: @escaping @Sendable ([ArchivedEntry]?) -> Void) {
        guard let shard = shard(source) else { return complete(nil) }
        shard.enter { [world] shard in
            guard let recent = shard.archived(scan) else { return complete(nil) }
            guard let storage = world.snapshotStorage else { return complete(scan.page(of: recent.entries)) }
            storage.read { reader in
                do throws(ArchiveError) {
                    let stored = try reader.page(of: scan, group: source.number, parts: recent.parts)
                    complete(scan.page(of: recent.entries + stored))
                } catch {
                    complete(nil)
                    storage.run { [error] in $0.noteFailedRead(error, group: source.number) }
                }
            }
        }
    }
}
