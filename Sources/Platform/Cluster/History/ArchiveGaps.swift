internal import NodeLog
public import Primitives
internal import Synchronization

/// Entries that are missing from an archive, because no replica had their file whole.
public struct ArchiveGap: Sendable, Hashable {
    /// The name in responses, backups and logs.
    public let name: String
    /// Entries that were written after this time are not affected.
    public let time: Instant

    public init(name: String, time: Instant) {
        self.name = name
        self.time = time
    }

    init(at place: ArchivePlace, in shard: ShardID) {
        self.init(
            name: "journeys/shard-\(shard.number)/part-\(place.number)/\(place.time / 1_000_000)",
            time: Instant(microseconds: place.time))
    }
}

/// Collects the gaps in the archives that a task reads, so that its result can name them.
public final class ArchiveGaps: Sendable {
    @TaskLocal private static var current: ArchiveGaps?

    private let found = Mutex<Set<ArchiveGap>>([])

    /// Runs `read`, and returns the gaps that it met. An enclosing call gets only those passed on with ``report(_:)``.
    public static func collect<Value>(
        during read: () async throws -> Value
    ) async rethrows -> (value: Value, gaps: Set<ArchiveGap>) {
        let collector = ArchiveGaps()
        let value = try await $current.withValue(collector) { try await read() }
        return (value, collector.found.withLock { $0 })
    }

    /// Whether the enclosing ``collect(during:)`` has met a gap so far.
    public static var isAnyFound: Bool { current?.found.withLock { !$0.isEmpty } ?? false }

    public static func report(_ gaps: some Collection<ArchiveGap>) {
        if !gaps.isEmpty { current?.found.withLock { $0.formUnion(gaps) } }
    }
}
