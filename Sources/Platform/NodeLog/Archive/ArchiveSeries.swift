/// One of the archives of a group. Each has its own range of part numbers and expires separately.
public enum ArchiveSeries: UInt64, Sendable, CaseIterable {
    /// Journeys, transcripts and audit entries.
    case entities
    case feed
    /// The states of evicted entities that have ended.
    case history
    /// The states of evicted entities that are idle. Since format 25.
    case idle

    public init(part: UInt64) { self = Self(rawValue: part >> 48) ?? .idle }

    public var firstPart: UInt64 { rawValue << 48 }

    /// A file is deleted only when all its parts have expired, so files that may expire within days stay smaller.
    var highestLevel: UInt8 { self == .entities ? ArchiveName.highestLevel : 3 }
}
