import Logging

/// Follows the primary, and makes all pools fail at once while no server can commit. Fences and session locks need it.
package struct DatabaseMonitor: Sendable {
    private let database: Database
    private let logger: Logger

    package init(_ database: Database, logger: Logger) {
        self.database = database
        self.logger = logger
    }

    package var watchdog: SessionWatchdog { SessionWatchdog(control: database.control, logger: logger) }

    /// Runs until the task is cancelled.
    package func buildIndexes() async { await database.indexes.run(logger: logger) }

    /// Returns whether a server can commit.
    package func probe() async -> Bool {
        let primary = database.primary
        let before = primary.state
        primary.update { $0.probeStart = .now }
        var failure: String?
        do {
            try await database.control.probe()
        } catch DatabaseError.unavailable(let reason) {
            failure = reason
        } catch {
            failure = "\(error)"
        }
        let hasConnected = primary.state.generation != before.generation
        let wasAway = before.generation > 0 && (hasConnected || primary.awayReason != nil)
        primary.update {
            $0.failure = failure
            $0.probeStart = nil
            if wasAway { $0.lastRecovery = .now }
        }
        if let failure {
            if before.failure == nil, before.generation > 0, !Task.isCancelled {
                logger.warning("PostgreSQL is not available", metadata: ["reason": "\(failure)"])
            }
        } else if hasConnected {
            if wasAway { logger.notice("PostgreSQL is available again") }
            if let problem = try? await database.capacity().problem { logger.warning("\(problem)") }
        }
        return failure == nil
    }
}
