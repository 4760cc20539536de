import Foundation
import HTTPServing
import Synchronization

package typealias RateLimit = HTTPServing.RateLimit

extension RateLimit {
    /// Takes a token and returns nil, or returns the seconds until there is one.
    package mutating func take(_ key: String, now: Date) -> TimeInterval? {
        take(key, atSecond: now.timeIntervalSinceReferenceDate)
    }
}

/// A rate limit of one instance, shared by its requests.
package final class RateLimiter: Sendable {
    private let limit: Mutex<RateLimit>
    private let subject: String

    /// - Parameter subject: completes "Too many …" in the refusal.
    package init(_ count: Int, per seconds: TimeInterval, of subject: String) {
        limit = Mutex(RateLimit(count: count, seconds: seconds))
        self.subject = subject
    }

    /// - Throws: a 429 ``Problem`` with `Retry-After`.
    package func take(_ key: String, now: Date) throws {
        guard let wait = limit.withLock({ $0.take(key, now: now) }) else { return }
        throw Problem.rateLimited(subject, retryAfter: Int(wait.rounded(.up)))
    }

    /// Returns a token, for limits that count only failures.
    package func refund(_ key: String) { limit.withLock { $0.refund(key) } }
}
