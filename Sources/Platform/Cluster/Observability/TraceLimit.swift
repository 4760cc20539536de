public import Primitives
internal import Synchronization

/// Limits the rate of log lines about traced requests, so that a client that traces every request cannot fill the disk.
public final class TraceLimit: Sendable {
    /// The limit for each second of the clock.
    public static let linesPerSecond = 100

    private struct State {
        var second: Int64 = 0
        var lines = 0
        var leftOut: UInt64 = 0
        /// The dropped lines that no later line has reported yet.
        var unreported: UInt64 = 0
    }

    private let state = Mutex(State())

    public init() {}

    /// Requests permission to log a line.
    /// - Returns: the number of lines dropped since the previous one, or nil if this one must be dropped too.
    public func admit(at now: Instant) -> UInt64? {
        state.withLock { state in
            let second = now.microseconds / 1_000_000
            if second != state.second {
                state.second = second
                state.lines = 0
            }
            guard state.lines < Self.linesPerSecond else {
                state.leftOut += 1
                state.unreported += 1
                return nil
            }
            state.lines += 1
            defer { state.unreported = 0 }
            return state.unreported
        }
    }

    /// The lines dropped since the node started.
    public var leftOut: UInt64 { state.withLock { $0.leftOut } }
}
