/// Detects a group that has gone quiet with a long log. The log stays in memory until a snapshot, which only further
/// records would otherwise cause.
package struct QuietLog {
    private var lastBytes = 0
    /// Whether the log was the same at the last two checks.
    package private(set) var isQuiet = false

    package init() {}

    /// Returns whether a snapshot is worth its cost. Call it at a fixed interval.
    /// - Parameters:
    ///   - bytes: the size of the records since the last snapshot.
    ///   - threshold: the size at which a busy group takes one.
    package mutating func check(bytes: Int, threshold: Int) -> Bool {
        isQuiet = bytes == lastBytes
        lastBytes = bytes
        return isQuiet && bytes > threshold / 16
    }
}
