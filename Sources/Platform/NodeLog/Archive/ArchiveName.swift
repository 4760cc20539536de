/// The name of an archive file, which states the parts that it contains.
///
/// Every replica cuts the archive into the same parts. Eight adjacent parts are merged into one file, eight of those
/// into a larger one, and so on. The level counts the merges.
public struct ArchiveName: Sendable, Hashable, Comparable {
    static let partsPerMerge: UInt64 = 8
    static let highestLevel: UInt8 = 4
    static let folder = "archive"
    private static let suffix = ".arc"

    public let level: UInt8
    /// The first part in it.
    public let first: UInt64

    /// Returns nil if no file can have this name.
    public init?(level: UInt8, first: UInt64) {
        guard level <= Self.highestLevel, first % Self.parts(of: level) == 0, first <= .max / 2 else { return nil }
        self.level = level
        self.first = first
    }

    private static func parts(of level: UInt8) -> UInt64 { 1 << (3 * UInt64(level)) }

    public var series: ArchiveSeries { ArchiveSeries(part: first) }

    /// The parts as tools show them: each series counts from 0.
    public var displayedParts: Range<UInt64> {
        parts.lowerBound - series.firstPart..<parts.upperBound - series.firstPart
    }

    /// The parts in it.
    public var parts: Range<UInt64> { first..<first + Self.parts(of: level) }

    /// The file that this one and its neighbours are merged into; nil at the highest level.
    var merged: ArchiveName? {
        guard level < series.highestLevel else { return nil }
        return ArchiveName(level: level + 1, first: first - first % Self.parts(of: level + 1))
    }

    /// The files that are merged into this one.
    var sources: [ArchiveName] {
        guard level > 0 else { return [] }
        return (0..<Self.partsPerMerge).compactMap {
            ArchiveName(level: level - 1, first: first + $0 * Self.parts(of: level - 1))
        }
    }

    /// The largest first among those that begin with the same part.
    public static func < (left: Self, right: Self) -> Bool {
        left.first == right.first ? left.level > right.level : left.first < right.first
    }

    static func folder(of group: UInt32) -> String { "\(folder)/\(LogPath.hex(UInt64(group), digits: 8))" }

    package func path(in group: UInt32) -> String {
        "\(Self.folder(of: group))/\(LogPath.hex(UInt64(level), digits: 2))-\(LogPath.hex(first, digits: 16))\(Self.suffix)"
    }

    init?(file name: String) {
        guard name.hasSuffix(Self.suffix) else { return nil }
        let stem = Array(name.utf8).dropLast(Self.suffix.utf8.count)
        let parts = stem.split(separator: UInt8(ascii: "-")).map { String(decoding: $0, as: UTF8.self) }
        guard parts.count == 2, let level = UInt8(parts[0], radix: 16), let first = UInt64(parts[1], radix: 16) else {
            return nil
        }
        self.init(level: level, first: first)
    }
}
