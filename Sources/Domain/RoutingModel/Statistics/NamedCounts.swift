public import Primitives

/// Counts by a name (a skill, a wrap-up code, a queue) and a medium.
public struct NamedCounts: Sendable, Equatable, WireValue {
    public struct Key: Sendable, Hashable, Comparable {
        public let name: String
        public let media: MediaType

        public func _rawHashValue(seed: Int) -> Int { TableHash.of(name, tag: media.rawValue, seed: seed) }

        public static func < (left: Self, right: Self) -> Bool {
            (left.name, left.media.rawValue) < (right.name, right.media.rawValue)
        }
    }

    public private(set) var counts: [Key: ContactCounts] = [:]

    /// The most pairs of name and medium in one half-hour. Further names are counted together under ``rest``.
    package static let limit = 64
    /// A name that no skill or queue can have.
    public static let rest = "*"

    init() {}

    package mutating func change(_ name: String, _ media: MediaType, _ change: (inout ContactCounts) -> Void) {
        var key = Key(name: name, media: media)
        if counts.count >= Self.limit, counts[key] == nil { key = Key(name: Self.rest, media: media) }
        change(&counts[key, default: ContactCounts()])
    }

    /// Moves one handled interaction to another name, with the mean times of the old name.
    /// - Returns: false if the old name has none.
    mutating func moveOne(from name: String, to other: String, _ media: MediaType) -> Bool {
        guard let found = counts[Key(name: name, media: media)], found.handled > 0 else { return false }
        let mean = found.times / found.handled
        change(name, media) { counts in
            counts.handled -= 1
            counts.times = counts.times - mean
        }
        change(other, media) { $0.handled(mean) }
        return true
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeCount(counts.count)
        for (key, counts) in counts.sorted(by: { $0.key < $1.key }) {
            writer.write(key.name)
            writer.write(key.media)
            writer.write(counts)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        for _ in 0..<(try reader.readCount(each: 17, limit: Self.limit + MediaType.allCases.count)) {
            let key = Key(name: try reader.readString(), media: try reader.read())
            counts[key] = try reader.read()
        }
    }
}
