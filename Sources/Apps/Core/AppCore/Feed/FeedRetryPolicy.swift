import Database
import Foundation
import TandemSDK

/// Decides what follows when a consumer fails to apply an event.
package enum FeedRetryPolicy {
    /// Failed attempts after which administrators are alerted.
    static let alertAttempts = 3
    /// An error that looks like an outage, such as a timeout, can be due to one event. That event is deferred once it
    /// has stalled its consumer for this long, while all shards are readable and the database accepts writes.
    static let stallLimit: TimeInterval = 60
    private static let longestPause: TimeInterval = 300
    /// An event is dropped only when it has reached both limits, so downtime alone never drops one.
    private static let periodLimit: TimeInterval = 86_400
    private static let attemptLimit = 280
    /// SQLSTATE prefixes: read-only server, credentials, missing database, schema, privilege or table, deadlock, lock
    /// timeout, and failures of the system or the server.
    private static let outageStates = ["25006", "28", "3D", "3F", "42501", "42P01", "40", "55", "58", "XX"]
    private static let outageStatuses = [401, 403, 408, 429, 503, 504]

    /// Whether the cause seems to lie with the database, the cluster or the file store. Such an error drops no event.
    package static func isOutage(_ error: any Error) -> Bool {
        if case DatabaseError.refused(let code, _) = error { return outageStates.contains { code.hasPrefix($0) } }
        return outageStatuses.contains(Problem(error).status)
    }

    static func pause(afterAttempt attempt: Int) -> TimeInterval { min(longestPause, pow(2, Double(attempt - 1))) }

    static func isExhausted(attempts: Int, age: TimeInterval) -> Bool { attempts >= attemptLimit && age >= periodLimit }
}
