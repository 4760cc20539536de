internal import NodeLog
public import Primitives

/// The entries that a shard's entities have archived. The newest are here, and the rest are in files.
///
/// A part is completed when it reaches a size or is a day old. That happens at the same log entry on every replica.
struct ShardArchive: WireValue, Equatable {
    /// Only completed parts can expire, so a quiet shard must complete its parts too.
    private static let longestPart = TimeSpan.seconds(86_400)

    /// The completed parts that are retained. They are in files, or will be before the log is truncated.
    private(set) var parts: Range<UInt64> = 0..<0
    /// When each of those parts was completed.
    private var endings: ArraySlice<Instant> = []
    /// The number of entries ever archived.
    private var count: UInt64 = 0
    private var entries: [ArchivedEntry] = []
    /// A hash of each entry's owner. The hashes are contiguous in memory, so they are faster to scan than the strings.
    private var owners: [UInt64] = []
    private(set) var bytes = 0
    /// When the first entry of the open part was added.
    private var begun: Instant?

    init() {}

    static func owner(_ entity: EntityID) -> String { entity.description }

    mutating func add(_ item: Archived, of entity: EntityID, at now: Instant) {
        begun = begun ?? now
        count += 1
        let entry = ArchivedEntry(
            owner: Self.owner(entity), place: ArchivePlace(time: item.time.microseconds, number: count),
            content: item.content)
        entries.append(entry)
        owners.append(StableHash.of(entry.owner))
        bytes += entry.size
    }

    /// Returns the first part that is within the retention limits.
    func firstRetained(at now: Instant, _ retention: ArchiveRetention) -> UInt64 {
        let expired = endings.prefix { now - $0 > retention.age }.count
        return parts.lowerBound + UInt64(expired)
    }

    mutating func drop(before part: UInt64) {
        while parts.lowerBound < min(part, parts.upperBound) {
            endings.removeFirst()
            parts = parts.lowerBound + 1..<parts.upperBound
        }
    }

    /// Whether the next record would complete or drop a part because of its age alone.
    func isDue(at now: Instant, _ retention: ArchiveRetention) -> Bool {
        isOld(at: now) || endings.first.map { now - $0 > retention.age } ?? false
    }

    private func isOld(at now: Instant) -> Bool { begun.map { now - $0 >= Self.longestPart } ?? false }

    /// Completes and returns the open part if it is full or old.
    mutating func endPart(of limit: Int, at now: Instant) -> ArchivePart? {
        guard bytes >= limit || isOld(at: now) else { return nil }
        let part = ArchivePart(number: parts.upperBound, entries: entries)
        entries = []
        owners = []
        bytes = 0
        begun = nil
        endings.append(now)
        parts = parts.lowerBound..<part.number + 1
        return part
    }

    /// Returns an entity's entries in the open part that precede a position, in any order.
    func entries(of entity: EntityID, before place: ArchivePlace) -> [ArchivedEntry] {
        let hash = StableHash.of(Self.owner(entity))
        return owners.indices.filter { owners[$0] == hash }.map { entries[$0] }.of(entity, before: place)
    }

    func entries(of scan: ArchiveScan) -> [ArchivedEntry] { entries.filter(scan.includes) }

    func encode(into writer: inout ByteWriter) {
        parts.encode(into: &writer)
        for ending in endings { writer.write(ending) }
        writer.writeVariable(count)
        writer.write(begun)
        writer.writeCount(entries.count)
        for entry in entries { entry.encode(into: &writer) }
    }

    init(from reader: inout ByteReader) throws(WireError) {
        parts = try Range(from: &reader)
        // The range comes from untrusted bytes and can have any length, so do not reserve capacity for it.
        for _ in parts { endings.append(try reader.readInstant()) }
        count = try reader.readVariable()
        begun = try reader.readOptional()
        for _ in 0..<(try reader.readCount(each: 4)) { entries.append(try ArchivedEntry(from: &reader)) }
        owners = entries.map { StableHash.of($0.owner) }
        bytes = entries.reduce(0) { $0 + $1.size }
    }
}

/// How long archived entries are retained. It must be the same on all nodes, or some would try to fetch parts that
/// others have deleted.
public struct ArchiveRetention: Sendable, Equatable {
    /// The maximum age, counted from the completion of the part.
    public var age: TimeSpan

    public init(age: TimeSpan = .seconds(36_500 * 86_400)) { self.age = age }
}

/// A completed part of a shard's archive.
struct ArchivePart: Equatable {
    let number: UInt64
    let entries: [ArchivedEntry]

    var series: ArchiveSeries { ArchiveSeries(part: number) }

    func entries(of entity: EntityID, before place: ArchivePlace) -> [ArchivedEntry] {
        entries.of(entity, before: place)
    }
}

extension [ArchivedEntry] {
    fileprivate func of(_ entity: EntityID, before place: ArchivePlace) -> [ArchivedEntry] {
        let owner = ShardArchive.owner(entity)
        return filter { $0.place < place && $0.owner == owner }
    }
}

extension ArchivedEntry {
    func encode(into writer: inout ByteWriter) {
        writer.write(owner)
        place.encode(into: &writer)
        writer.write(bytes: content)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            owner: try reader.readString(), place: try ArchivePlace(from: &reader), content: try reader.readBytes())
    }
}

extension ArchivePlace {
    func encode(into writer: inout ByteWriter) {
        writer.write(time)
        writer.writeVariable(number)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(time: try reader.read(Int64.self), number: try reader.readVariable())
    }
}
