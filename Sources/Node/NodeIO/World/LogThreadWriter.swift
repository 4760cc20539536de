public import Cluster
public import NodeLog

/// Lets the groups of a node write through the thread that owns its log.
public final class LogThreadWriter: LogWriter {
    private let thread: LogThread

    public init(_ thread: LogThread) { self.thread = thread }

    public func write(
        _ items: [LogItem], round: UInt64?, done: @escaping @Sendable (WriteOutcome) -> Void
    ) -> Bool {
        let admission = thread.submit(items, round: round) { outcome in
            switch outcome {
            case .durable: done(.durable)
            case .refused(.reserve): done(.refused)
            case .refused(let error): done(.failed(error))
            }
        }
        return admission != .queueFull
    }

    public func compact(keeping segments: Int, done: @escaping @Sendable ([UInt32]) -> Void) {
        _ = thread.visit { log throws(LogError) in
            _ = try log.compact()
            done(log.groupsPinning(oldest: max(0, log.olderSegments - segments)))
        }
    }

    public func turnOver(done: @escaping @Sendable (UInt32?) -> Void) {
        _ = thread.visit { [thread] log throws(LogError) in
            // A purge cannot finish until the next segment is zeroed, and each failed attempt reads every snapshot.
            thread.hurry()
            done(try log.turnOver())
        }
    }

    public func purge(through segment: UInt32, done: @escaping @Sendable (Bool) -> Void) {
        _ = thread.visit { log throws(LogError) in done(try log.purge(through: segment)) }
    }
}
