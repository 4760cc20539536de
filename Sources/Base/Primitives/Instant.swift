/// A moment: microseconds since the Unix epoch, read from an injected clock.
///
/// Pure code never reads a clock; it receives the time as an argument. Arithmetic saturates, so that no configuration
/// can trap.
public struct Instant: Sendable, Hashable, Comparable {
    /// Microseconds since 1970-01-01T00:00:00Z.
    public let microseconds: Int64

    @inlinable public init(microseconds: Int64) { self.microseconds = microseconds }

    public static let zero = Instant(microseconds: 0)
    public static let distantFuture = Instant(microseconds: .max)

    /// Whole milliseconds, rounded down: the unit of ranks.
    @inlinable public var milliseconds: Int64 {
        microseconds >= 0 ? microseconds / 1_000 : (microseconds + 1) / 1_000 - 1
    }

    @inlinable public static func < (left: Instant, right: Instant) -> Bool { left.microseconds < right.microseconds }

    @inlinable public static func + (left: Instant, right: TimeSpan) -> Instant {
        let (sum, overflow) = left.microseconds.addingReportingOverflow(right.microseconds)
        return Instant(microseconds: overflow ? (right.microseconds > 0 ? .max : .min) : sum)
    }

    @inlinable public static func - (left: Instant, right: Instant) -> TimeSpan {
        let (difference, overflow) = left.microseconds.subtractingReportingOverflow(right.microseconds)
        return TimeSpan(microseconds: overflow ? (left > right ? .max : .min) : difference)
    }
}

/// A length of time in whole microseconds.
public struct TimeSpan: Sendable, Hashable, Comparable {
    public let microseconds: Int64

    @inlinable public init(microseconds: Int64) { self.microseconds = microseconds }

    public static let zero = TimeSpan(microseconds: 0)
    @inlinable public static func microseconds(_ count: Int64) -> TimeSpan { TimeSpan(microseconds: count) }
    @inlinable public static func milliseconds(_ count: Int64) -> TimeSpan {
        TimeSpan(microseconds: saturating(count, 1_000))
    }
    @inlinable public static func seconds(_ count: Int64) -> TimeSpan {
        TimeSpan(microseconds: saturating(count, 1_000_000))
    }

    @inlinable public var milliseconds: Int64 { microseconds / 1_000 }
    /// Seconds as a fraction, for display and JSON.
    @inlinable public var seconds: Double { Double(microseconds) / 1_000_000 }

    @inlinable public static func < (left: TimeSpan, right: TimeSpan) -> Bool { left.microseconds < right.microseconds }
    @inlinable public static func + (left: TimeSpan, right: TimeSpan) -> TimeSpan {
        let (sum, overflow) = left.microseconds.addingReportingOverflow(right.microseconds)
        return TimeSpan(microseconds: overflow ? (right.microseconds > 0 ? .max : .min) : sum)
    }
    @inlinable public static func - (left: TimeSpan, right: TimeSpan) -> TimeSpan { left + right * -1 }
    @inlinable public static func * (left: TimeSpan, right: Int64) -> TimeSpan {
        TimeSpan(microseconds: saturating(left.microseconds, right))
    }

    @inlinable static func saturating(_ left: Int64, _ right: Int64) -> Int64 {
        let (product, overflow) = left.multipliedReportingOverflow(by: right)
        return overflow ? ((left < 0) == (right < 0) ? .max : .min) : product
    }
}
