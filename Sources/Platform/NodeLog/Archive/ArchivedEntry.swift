/// An entry that an entity has archived. Every replica stores it on disk, not in memory.
public struct ArchivedEntry: Sendable, Equatable {
    /// The entity that the entry belongs to. A file stores the entries of one owner together.
    public let owner: String
    public let place: ArchivePlace
    public let content: [UInt8]

    public init(owner: String, place: ArchivePlace, content: [UInt8]) {
        self.owner = owner
        self.place = place
        self.content = content
    }

    /// About how many bytes it takes.
    public var size: Int { owner.utf8.count + content.count + 16 }

    /// The order of entries in a file.
    static func precedes(_ left: ArchivedEntry, _ right: ArchivedEntry) -> Bool {
        left.owner == right.owner ? left.place < right.place : left.owner < right.owner
    }

    /// Returns the indices of the entries in that order. Sorting the entries themselves would take longer than
    /// compressing and writing them.
    static func order(of entries: [ArchivedEntry]) -> [Int] {
        let owners = Dictionary(grouping: entries.indices) { entries[$0].owner }
        return owners.keys.sorted().flatMap { owners[$0, default: []].sorted { entries[$0].place < entries[$1].place } }
    }
}

extension [ArchivedEntry] {
    /// The first entry with each number.
    package var distinct: [ArchivedEntry] {
        var numbers: Set<UInt64> = []
        return filter { numbers.insert($0.place.number).inserted }
    }
}

/// An entry's position among those of its owner: by time, and then in the order in which the group archived them.
public struct ArchivePlace: Sendable, Hashable, Comparable {
    /// Microseconds since 1970.
    public let time: Int64
    /// A sequence number that is unique within the group.
    public let number: UInt64

    public init(time: Int64, number: UInt64) {
        self.time = time
        self.number = number
    }

    /// A position after all others.
    public static let end = ArchivePlace(time: .max, number: .max)

    public static func < (left: Self, right: Self) -> Bool {
        left.time == right.time ? left.number < right.number : left.time < right.time
    }
}

/// Why an archive operation failed.
public enum ArchiveError: Error, Sendable, Equatable, CustomStringConvertible {
    case disk(DiskError)
    /// A file is corrupt. The other replicas have its entries.
    case damaged(ArchiveName)
    /// A part is not here; the other replicas have it.
    case missing(part: UInt64)
    /// A piece does not follow the previous one. The next must start at this offset.
    case misplaced(expected: UInt64)

    public var description: String {
        switch self {
        case .disk(let error): "the archive's disk failed: \(error)"
        case .damaged(let name):
            "the archive's file of parts \(name.parts) is damaged; it is kept under another name, and fetched from a peer"
        case .missing(let part): "part \(part) of the archive is not here yet; it is fetched from a peer"
        case .misplaced(let expected): "the piece does not begin at byte \(expected); nothing was changed"
        }
    }

    static func onDisk<Result>(_ body: () throws(DiskError) -> Result) throws(ArchiveError) -> Result {
        do { return try body() } catch { throw .disk(error) }
    }
}
