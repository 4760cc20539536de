/// Decides whether a child process that has exited is started again.
package struct RestartPolicy: Sendable, Equatable {
    private static let delayVariable = "TANDEM_RESTART_MILLISECONDS"
    /// A run shorter than this counts towards a crash loop.
    package static let shortRun: Duration = .seconds(10)
    /// So many short runs in a row are a crash loop.
    package static let shortRunLimit = 5

    private var shortRuns = 0

    package init() {}

    /// Returns the pause before a restart: two seconds, unless the environment names another.
    package static func delay(in environment: [String: String]) throws(CommandFailure) -> Duration {
        guard let text = environment[delayVariable] else { return .seconds(2) }
        guard let milliseconds = Int(text), (0...60_000).contains(milliseconds) else {
            throw CommandFailure(.failed, "\(delayVariable) is a number from 0 to 60000, not '\(text)'.")
        }
        return .milliseconds(milliseconds)
    }

    /// Records an exit, and returns whether to restart the process.
    package mutating func shouldRestart(afterRunOf uptime: Duration) -> Bool {
        shortRuns = uptime < Self.shortRun ? shortRuns + 1 : 0
        return shortRuns < Self.shortRunLimit
    }
}
