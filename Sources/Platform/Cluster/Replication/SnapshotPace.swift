package import Primitives

/// Spaces a busy group's snapshots. By size alone it would encode its whole state every second or two.
package struct SnapshotPace {
    private static let interval = TimeSpan.seconds(10)
    /// The most bytes by which the log grows beyond its threshold meanwhile. They stay in memory.
    private static let extraBytes = 16 << 20

    private var last: Instant?

    package init() {}

    package mutating func noteSnapshot(at now: Instant) { last = now }

    /// Returns whether a snapshot that is due by size should wait.
    /// - Parameters:
    ///   - excess: the bytes of records beyond the threshold.
    ///   - limit: the configured threshold. One below the default asks for frequent snapshots, and gets them.
    package func postpones(excess: Int, limit: Int, at now: Instant) -> Bool {
        guard let last, limit >= ReplicatedLog.Settings.defaultSnapshotBytes else { return false }
        return excess < Self.extraBytes && (last..<last + Self.interval).contains(now)
    }
}
