public import NodeLog

/// The result of a write.
public enum WriteOutcome: Sendable, Equatable {
    /// It is on stable storage.
    case durable
    /// Nothing was written, for lack of space. Retry later, in the same order.
    case refused
    /// Nothing was written, and a retry does not help: the caller has a defect.
    case failed(LogError)
}

/// Writes the groups' log items to stable storage. It is a dedicated thread over the node's log, or the simulator's
/// disk.
public protocol LogWriter: AnyObject, Sendable {
    /// Submits items. The items of one call are written together, and calls are written in order.
    /// - Parameters:
    ///   - round: nil for items that may use the log's reserved space. Once a write is refused, all later writes of the
    ///     same or an earlier round are refused too, so that none overtakes it.
    ///   - done: receives the outcome, on any thread. It is not called if the process ends first.
    /// - Returns: false if too many writes are waiting. In that case none of the items is written.
    func write(_ items: [LogItem], round: UInt64?, done: @escaping @Sendable (WriteOutcome) -> Void) -> Bool

    /// Frees the segments that are no longer needed, for reuse.
    /// - Parameters:
    ///   - segments: the number of full segments that may remain.
    ///   - done: receives the groups whose entries prevent freeing more, on any thread.
    func compact(keeping segments: Int, done: @escaping @Sendable (_ pinning: [UInt32]) -> Void)

    /// Starts a new segment.
    /// - Parameter done: receives the previous segment, or nil if no new one is ready, on any thread.
    func turnOver(done: @escaping @Sendable (UInt32?) -> Void)

    /// Deletes the segments up to this one, and the spare files.
    /// - Parameter done: receives whether all of them are gone, on any thread.
    func purge(through segment: UInt32, done: @escaping @Sendable (Bool) -> Void)
}
