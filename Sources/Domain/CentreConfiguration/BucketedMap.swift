internal import Primitives

/// A dictionary for one entry of each agent. A change to a copy duplicates one bucket, and the entries that were
/// written after a version are found without visiting the other buckets. It has no defined order.
public struct BucketedMap<Key: Hashable & Sendable & CustomStringConvertible, Value: Sendable & Equatable>: Sendable,
    Equatable
{
    public typealias Entry = (key: Key, value: Value)

    private var buckets: [UInt8: [Key: Value]] = [:]
    /// At least the newest version in each bucket.
    private var versions: [UInt8: UInt64] = [:]

    public subscript(key: Key) -> Value? { buckets[Self.bucket(of: key)]?[key] }

    public var keys: [Key] { buckets.values.flatMap { $0.keys } }
    var entries: [Entry] { buckets.values.flatMap { $0 } }

    public func filter(_ isIncluded: (Entry) -> Bool) -> [Key: Value] {
        var found: [Key: Value] = [:]
        for entry in buckets.values.joined() where isIncluded(entry) { found[entry.key] = entry.value }
        return found
    }

    /// Returns all entries that were written after a version, and the others in their buckets.
    func candidates(after version: UInt64) -> [Entry] {
        versions.filter { $0.value > version }.keys.flatMap { buckets[$0] ?? [:] }
    }

    mutating func set(_ key: Key, to value: Value?, version: UInt64 = 0) {
        let bucket = Self.bucket(of: key)
        buckets[bucket, default: [:]][key] = value
        if value == nil, buckets[bucket]?.isEmpty == true { buckets[bucket] = nil }
        if version > 0, version > versions[bucket] ?? 0 { versions[bucket] = version }
    }

    public static func == (left: Self, right: Self) -> Bool { left.buckets == right.buckets }

    private static func bucket(of key: Key) -> UInt8 { UInt8(truncatingIfNeeded: StableHash.of(key.description)) }
}
