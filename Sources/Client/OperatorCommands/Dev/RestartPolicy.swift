/// Decides whether a child process that has exited is started again.
package struct RestartPolicy: Sendable, Equatable {
    package static let delay: Duration = .seconds(2)
    /// A run shorter than this counts towards a crash loop.
    package static let shortRun: Duration = .seconds(10)
    /// So many short runs in a row are a crash loop.
    package static let shortRunLimit = 5

    private var shortRuns = 0

    package init() {}

    /// Records an exit, and returns whether to restart the process.
    package mutating func shouldRestart(afterRunOf uptime: Duration) -> Bool {
        shortRuns = uptime < Self.shortRun ? shortRuns + 1 : 0
        return shortRuns < Self.shortRunLimit
    }
}
