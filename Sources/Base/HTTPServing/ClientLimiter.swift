import NIOCore
import Synchronization

/// The rate limit of ``APIPolicy``, for each client of one server.
package final class ClientLimiter: Sendable {
    package enum Client: Hashable, Sendable {
        case subject(String)
        /// A client without valid credentials. It cannot use up the limit of others behind the same proxy who have
        /// them.
        case address(String)
    }

    private let limit: Mutex<RateLimit?>

    package init(_ policy: APIPolicy) {
        let rate = Double(policy.requestsPerSecond)
        limit = Mutex(rate > 0 ? RateLimit(count: policy.burst, seconds: Double(policy.burst) / rate) : nil)
    }

    /// Counts a request and returns nil, or returns the seconds for `Retry-After`.
    package func take(_ client: Client) -> Int? {
        let now = Double(NIODeadline.now().uptimeNanoseconds) / 1e9
        return limit.withLock { $0?.take(client, atSecond: now) }.map { Int($0.rounded(.up)) }
    }
}
