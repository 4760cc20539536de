internal import Cluster
internal import NodeLog
internal import Primitives

/// A node's snapshots in virtual time, on the same simulated disk as its log.
///
/// Proof for `@unchecked Sendable`: used only through a ``SimulatedWorld``, which checks its thread at each use.
final class SimulatedSnapshotStorage: SnapshotStorage, @unchecked Sendable {
    private let world: SimulatedWorld
    private let life: NodeLife
    private let disk: SimulatedDisk
    private var files: SnapshotFiles
    private var reader: ArchiveReader
    private var works: [@Sendable (inout SnapshotFiles) -> Void] = []

    init(world: SimulatedWorld, life: NodeLife, disk: SimulatedDisk) {
        self.world = world
        self.life = life
        self.disk = disk
        files = SnapshotFiles(disk)
        reader = ArchiveReader(disk)
    }

    func run(_ work: @escaping @Sendable (inout SnapshotFiles) -> Void) {
        works.append(work)
        if works.count == 1 { next() }
    }

    /// Drops the pending work, which forms a reference cycle with the shards.
    func end() { works = [] }

    private func next() {
        world.at(max(world.now, disk.hangsUntil) + world.span(50...20_000)) { [self] in
            guard life.isAlive else { return }
            works[0](&files)
            works.removeFirst()
            if !works.isEmpty { next() }
        }
    }

    func read(_ work: @escaping @Sendable (inout ArchiveReader) -> Void) {
        world.after(world.span(20...2_000)) { [self] in if life.isAlive { work(&reader) } }
    }

    func load(group: UInt32, mark: StoredMark) throws(SnapshotError) -> GroupSnapshot {
        try files.load(group: group, mark: mark)
    }
}
