public import Primitives

/// Compares a queue's estimated wait times with the actual waits, to calibrate the estimated range (routing-semantics
/// 9).
///
/// The theoretical range ignores later arrivals that overtake, and customers who abandon. Each bound therefore moves
/// with the observations: outwards by nine steps when a wait falls outside it, and otherwise inwards by one. It then
/// misses one wait in ten, whatever the cause (adaptive conformal inference: Gibbs and Candès, NeurIPS 2021).
///
/// All replicas get the same result, because multiplication, division and square roots are bit-exact everywhere.
public struct WaitEstimateCalibration: Sendable, Equatable, WireValue {
    /// The number of estimated waits that have ended.
    public private(set) var count: UInt64 = 0
    /// The number of those that ended within the estimated range.
    public private(set) var within: UInt64 = 0
    /// The sum of the absolute errors.
    private var errors = TimeSpan.zero
    /// The factors by which the theoretical bounds are multiplied.
    private var (low, high) = (1.0, 1.0)

    private static let step = 0.05
    private static let (outwards, inwards) = (1 + 0.9 * step, 1 - 0.1 * step)
    private static let limits = 1.0 / 64...64.0

    public init() {}

    /// The mean absolute error in seconds; nil until a wait has ended.
    public var meanError: Double? { count > 0 ? errors.seconds / Double(count) : nil }

    /// Returns a theoretical estimate with its range calibrated.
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
        // A bound that equals the estimate cannot move further inwards.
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
