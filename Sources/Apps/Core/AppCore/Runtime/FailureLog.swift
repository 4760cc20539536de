import Foundation
import Logging

/// Logs failures at a bounded rate, so that an outage does not flood the log.
package struct FailureLog: Sendable {
    package let logger: Logger
    private let limiter = RateLimiter(10, per: 60, of: "log entries")

    package init(logger: Logger) { self.logger = logger }

    /// Logs at most ten entries a minute for each message and type of error.
    package func report(_ message: String, _ error: any Error, _ metadata: Logger.Metadata = [:]) {
        guard (try? limiter.take("\(message) \(type(of: error))", now: Date())) != nil else { return }
        logger.error("\(message)", metadata: metadata.merging(["error": "\(error)"]) { first, _ in first })
    }
}
