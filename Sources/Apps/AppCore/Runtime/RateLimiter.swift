import Foundation
import Synchronization

/// Token buckets by key: each allows `count` requests at once and refills in `seconds`.
package struct RateLimit: Sendable {
    /// The most keys that are tracked. Beyond it, the half whose buckets are fullest is dropped.
    private static let keyLimit = 100_000

    private let interval: TimeInterval
    private let window: TimeInterval
    /// The time at which each key's bucket is full again.
    private var fullAt: [String: Date] = [:]

    package init(count: Int, seconds: TimeInterval) { (interval, window) = (seconds / Double(count), seconds) }

    /// Takes a token and returns nil, or returns the seconds until there is one.
    package mutating func take(_ key: String, now: Date) -> TimeInterval? {
        let next = max(fullAt[key] ?? now, now) + interval
        let excess = next.timeIntervalSince(now) - window
        guard excess < 0.001 else { return excess }
        if fullAt.count >= Self.keyLimit {
            let median = fullAt.values.sorted()[fullAt.count / 2]
            fullAt = fullAt.filter { $0.value > max(median, now) }
        }
        fullAt[key] = next
        return nil
    }

    package mutating func refund(_ key: String) { fullAt[key]? -= interval }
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
        let seconds = Int(wait.rounded(.up))
        var problem = Problem(
            429, "rate-limited", "Too many requests", "Too many \(subject). Try again in \(seconds) s.")
        problem.headers[.retryAfter] = "\(seconds)"
        throw problem
    }

    /// Returns a token, for limits that count only failures.
    package func refund(_ key: String) { limit.withLock { $0.refund(key) } }
}
