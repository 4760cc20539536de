internal import NodeLog
public import Primitives

/// What the entities of a shard have put aside: the newest here, the rest in files.
///
/// It is cut into parts where so much has come together, or a day has passed, which is at the same entry of the log on every replica.
struct ShardArchive: WireValue, Equatable {
    /// Only what has ended is ever let go, so a part of a quiet shard has to end, too.
    private static let longestPart = TimeSpan.seconds(86_400)

    /// Parts that have ended and are kept; files hold them, or will before the log is cut.
    private(set) var parts: Range<UInt64> = 0..<0
    /// When each of them ended.
    private var endings: ArraySlice<Instant> = []
    /// Entries that there ever were.
    private var count: UInt64 = 0
    private var entries: [ArchivedEntry] = []
    /// A hash of each one's owner: these lie side by side in memory, and the owners anywhere.
    private var owners: [UInt64] = []
    private var bytes = 0
    /// When the first of them came.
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

    /// Lets go of the parts that are old enough, or too many.
    mutating func letGo(at now: Instant, _ retention: ArchiveRetention) {
        while let oldest = endings.first, endings.count > retention.parts || now - oldest > retention.age {
            endings.removeFirst()
            parts = parts.lowerBound + 1..<parts.upperBound
        }
    }

    /// Whether time alone would end a part or let one go, with the next record.
    func isDue(at now: Instant, _ retention: ArchiveRetention) -> Bool {
        isOld(at: now) || endings.first.map { now - $0 > retention.age } ?? false
    }

    private func isOld(at now: Instant) -> Bool { begun.map { now - $0 >= Self.longestPart } ?? false }

    /// Ends a part that is full or old.
    mutating func endPart(of limit: Int, at now: Instant) -> ArchivePart? {
        guard bytes >= limit || isOld(at: now) else { return nil }
        let part = ArchivePart(number: parts.upperBound, entries: entries)
        (entries, owners, bytes, begun) = ([], [], 0, nil)
        endings.append(now)
        parts = parts.lowerBound..<part.number + 1
        return part
    }

    /// What an entity has here before a place, in no order.
    func entries(of entity: EntityID, before place: ArchivePlace) -> [ArchivedEntry] {
        let hash = StableHash.of(Self.owner(entity))
        return owners.indices.filter { owners[$0] == hash }.map { entries[$0] }.of(entity, before: place)
    }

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
        // A range of foreign bytes may be of any length.
        for _ in parts { endings.append(try reader.readInstant()) }
        count = try reader.readVariable()
        begun = try reader.readOptional()
        for _ in 0..<(try reader.readCount(each: 4)) { entries.append(try ArchivedEntry(from: &reader)) }
        owners = entries.map { StableHash.of($0.owner) }
        bytes = entries.reduce(0) { $0 + $1.size }
    }
}

/// How long what entities put aside is kept; the same on all nodes, or some would look for what others have let go.
public struct ArchiveRetention: Sendable, Equatable {
    /// Since its part ended.
    public var age: TimeSpan
    /// Parts of a shard.
    public var parts: Int

    public init(age: TimeSpan = .seconds(36_500 * 86_400), parts: Int = .max) { (self.age, self.parts) = (age, parts) }
}

/// A part of a shard's archive that has ended.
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
