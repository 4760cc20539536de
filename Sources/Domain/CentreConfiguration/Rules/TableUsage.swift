public import Primitives

/// The counts of a table version's evaluations.
public struct TableUsage: Sendable, Equatable, WireValue {
    public private(set) var noMatch: UInt64 = 0
    public private(set) var failed: UInt64 = 0
    public private(set) var latency = LatencyBuckets()
    public private(set) var last = Instant.zero
    /// By row number.
    public private(set) var hits: [Int: UInt64] = [:]

    public init() {}

    public var evaluations: UInt64 { latency.total }

    /// - Parameter rows: nil if the evaluation failed.
    public mutating func count(rows: [Int]?, taking duration: TimeSpan, at time: Instant) {
        if rows == nil { failed += 1 } else if rows == [] { noMatch += 1 }
        for row in rows ?? [] { hits[row, default: 0] += 1 }
        latency.add(microseconds: UInt64(clamping: duration.microseconds))
        last = time
    }

    public mutating func merge(_ other: TableUsage) {
        noMatch &+= other.noMatch
        failed &+= other.failed
        latency.merge(other.latency)
        last = max(last, other.last)
        hits.merge(other.hits, uniquingKeysWith: &+)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.require(.v24)
        writer.writeVariable(noMatch)
        writer.writeVariable(failed)
        writer.write(latency)
        writer.write(last)
        writer.writeCount(hits.count)
        for (row, count) in hits.sorted(by: { $0.key < $1.key }) {
            writer.writeVariable(UInt64(row))
            writer.writeVariable(count)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        noMatch = try reader.readVariable()
        failed = try reader.readVariable()
        latency = try reader.read()
        last = try reader.readInstant()
        for _ in 0..<(try reader.readCount(each: 2)) {
            let row = Int(try reader.readVariable32())
            hits[row] = try reader.readVariable()
        }
    }
}
