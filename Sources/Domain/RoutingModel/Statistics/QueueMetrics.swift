public import Primitives

/// A queue's current metrics, for the rules of `conditionalGroups` (routing-semantics 4). Nil means unknown.
public struct QueueMetrics: Sendable, Equatable, WireValue {
    public var waiting: UInt64?
    /// For the current half-hour, from 0 to 1.
    public var serviceLevel: Double?
    /// By medium, the estimated wait of a new interaction in seconds.
    public var expectedWait: [MediaType: Double] = [:]

    public init(waiting: UInt64? = nil, serviceLevel: Double? = nil, expectedWait: [MediaType: Double] = [:]) {
        self.waiting = waiting
        self.serviceLevel = serviceLevel
        self.expectedWait = expectedWait
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(optional: waiting)
        writer.write(optional: serviceLevel?.bitPattern)
        writer.writeCount(expectedWait.count)
        for (media, seconds) in expectedWait.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
            writer.write(media)
            writer.write(seconds)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        waiting = try reader.readOptionalNumber()
        serviceLevel = try reader.readOptionalNumber().map { Double(bitPattern: $0) }
        for _ in 0..<(try reader.readCount(each: 9, limit: MediaType.allCases.count)) {
            let media = try reader.read(MediaType.self)
            expectedWait[media] = try reader.readDouble()
        }
    }
}

/// An estimated wait time (EWT) with its 80 % interval (routing-semantics 9).
public struct ExpectedWait: Sendable, Equatable, WireValue {  // wire: since=23
    public var seconds: Double
    public var low: Double
    public var high: Double

    public static let none = ExpectedWait(seconds: 0, low: 0, high: 0)

    public init(seconds: Double, low: Double, high: Double) {
        self.seconds = seconds
        self.low = low
        self.high = high
    }

    /// Estimates the wait until the `position`th completion. The gaps between completions are independent, with this
    /// mean and coefficient of variation. The sum is modelled as a gamma distribution, with the quantile approximation
    /// of Wilson and Hilferty (PNAS 17, 1931).
    package init(position: Double, mean: Double, variation: Double) {
        seconds = position * mean
        let shape = position / max(variation * variation, 0.01)
        let (middle, step) = (1 - 1 / (9 * shape), 1.2816 / (3 * shape.squareRoot()))
        func quantile(_ root: Double) -> Double { max(0, root) * max(0, root) * max(0, root) }
        low = seconds * quantile(middle - step)
        high = seconds * quantile(middle + step)
    }
}
