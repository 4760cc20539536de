public import Cluster
import Glibc
public import Primitives

/// The wall clock at the start plus the time since then, including any time for which the machine was suspended.
///
/// It does not follow a step of the wall clock: a wrong step would fire timers and expire data, which cannot be undone.
public struct SystemClock: NodeClock {
    private let boot: Instant

    public init() { boot = .zero + (Self.read(CLOCK_REALTIME) - Self.read(CLOCK_BOOTTIME)) }

    public var now: Instant { boot + Self.read(CLOCK_BOOTTIME) }

    /// How far the machine's wall clock is ahead of this clock.
    public var wallClockOffset: TimeSpan { SystemClock().boot - boot }

    private static func read(_ clock: clockid_t) -> TimeSpan {
        var time = timespec()
        clock_gettime(clock, &time)
        return .microseconds(Int64(time.tv_sec) * 1_000_000 + Int64(time.tv_nsec) / 1_000)
    }
}
