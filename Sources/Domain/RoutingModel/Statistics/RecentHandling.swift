package import Primitives

/// The handle times of the last half-hour, in buckets of one minute (routing-semantics 9).
package struct RecentHandling: Sendable, Equatable, WireValue {
    private struct Minute: Sendable, Equatable, WireValue {
        let number: Int64
        var count: UInt64 = 0
        var sum = TimeSpan.zero
        /// The sum of the squared handle times, in seconds squared.
        var squares = 0.0

        init(_ number: Int64) { self.number = number }

        func encode(into writer: inout ByteWriter) {
            writer.write(signed: number)
            writer.writeVariable(count)
            writer.write(signed: sum.microseconds)
            writer.write(squares)
        }

        init(from reader: inout ByteReader) throws(WireError) {
            number = try reader.readSigned()
            count = try reader.readVariable()
            sum = TimeSpan(microseconds: try reader.readSigned())
            squares = try reader.readDouble()
        }
    }

    /// The mean and the coefficient of variation.
    package struct Average {
        package var count: UInt64
        package var seconds: Double
        package var variation: Double
    }

    private var minutes: [Minute] = []
    private static let length = Int64(30)

    init() {}

    private static func number(of time: Instant) -> Int64 { time.milliseconds / 60_000 }

    mutating func add(_ length: TimeSpan, at time: Instant) {
        let number = Self.number(of: time)
        if minutes.last.map({ $0.number < number }) ?? true {
            minutes.removeAll { $0.number < number - Self.length }
            minutes.append(Minute(number))
        }
        let last = minutes.count - 1
        minutes[last].count += 1
        minutes[last].sum = minutes[last].sum + length
        minutes[last].squares += length.seconds * length.seconds
    }

    /// Returns nil if there are no samples.
    package func average(at now: Instant) -> Average? {
        let recent = minutes.filter { $0.number >= Self.number(of: now) - Self.length }
        let count = recent.reduce(0) { $0 + $1.count }
        guard count > 0 else { return nil }
        let mean = recent.reduce(0) { $0 + $1.sum.seconds } / Double(count)
        let variance = recent.reduce(0) { $0 + $1.squares } / Double(count) - mean * mean
        return Average(count: count, seconds: mean, variation: mean > 0 ? max(0, variance).squareRoot() / mean : 0)
    }

    package func encode(into writer: inout ByteWriter) { writer.write(minutes) }
    package init(from reader: inout ByteReader) throws(WireError) {
        minutes = try reader.readList(limit: Int(Self.length) + 2)
    }
}
