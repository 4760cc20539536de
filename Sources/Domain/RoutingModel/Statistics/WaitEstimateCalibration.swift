public import Primitives

/// What a queue has told customers of their wait, held against what became of it (routing-semantics 9).
///
/// The range that theory gives knows nothing of those who come later and go first, nor of those who give up. So each bound is moved by
/// what was seen: outwards by nine steps when a wait missed it, inwards by one when it held. It then misses one wait of ten, whatever the
/// reason (adaptive conformal inference: Gibbs and Candès, NeurIPS 2021). All replicas compute the same: they multiply, divide and take roots, which is
/// exact to the last bit everywhere.
public struct WaitEstimateCalibration: Sendable, Equatable, WireValue {
    /// Waits that were told and have ended.
    public private(set) var count: UInt64 = 0
    /// Those that ended within the range told.
    public private(set) var within: UInt64 = 0
    /// Between what was told and what was, all together.
    private var errors = TimeSpan.zero
    /// By what the bounds of theory are multiplied.
    private var (low, high) = (1.0, 1.0)

    private static let step = 0.05
    private static let (outwards, inwards) = (1 + 0.9 * step, 1 - 0.1 * step)
    private static let limits = 1.0 / 64...64.0

    public init() {}

    /// In seconds; nil before the first wait has ended.
    public var meanError: Double? { count > 0 ? errors.seconds / Double(count) : nil }

    /// What is told instead of what theory says.
    package func corrected(_ wait: ExpectedWait) -> ExpectedWait {
        ExpectedWait(
            seconds: wait.seconds, low: min(wait.low * low, wait.seconds), high: max(wait.high * high, wait.seconds))
    }

    package mutating func ended(_ estimate: ExpectedWait, after wait: TimeSpan) {
        let seconds = wait.seconds
        let (isEarly, isLate) = (seconds < estimate.low, seconds > estimate.high)
        count += 1
        within += isEarly || isLate ? 0 : 1
        errors = errors + TimeSpan(microseconds: Int64(abs(seconds - estimate.seconds) * 1_000_000))
        // A bound that stands at what was told has come as far inwards as it may.
        if isEarly || estimate.low < estimate.seconds {
            low = Self.limited(low / (isEarly ? Self.outwards : Self.inwards))
        }
        if isLate || estimate.high > estimate.seconds {
            high = Self.limited(high * (isLate ? Self.outwards : Self.inwards))
        }
    }

    private static func limited(_ factor: Double) -> Double {
        min(max(factor, limits.lowerBound), limits.upperBound)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeVariable(count)
        writer.writeVariable(within)
        writer.write(signed: errors.microseconds)
        writer.write(low)
        writer.write(high)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        count = try reader.readVariable()
        within = try reader.readVariable()
        errors = TimeSpan(microseconds: try reader.readSigned())
        low = try reader.readDouble()
        high = try reader.readDouble()
    }
}
