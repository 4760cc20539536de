import AppCore
import Foundation

/// The errors of all adapters. Agents or administrators read the reasons, which must contain no secret.
package enum ChannelFailure: Error, CustomStringConvertible {
    /// The provider is unreachable or busy. The operation is retried.
    case unavailable(String, retryAfter: Int = 0)
    /// The provider defers this recipient only. The message is retried, and the account stays healthy.
    case deferred(String)
    /// The credentials are refused. The operation is retried, and an alert is raised at once.
    case unauthorized(String)
    /// The provider will never accept this request.
    case rejected(String)
    /// The recipient has opted out at the provider, and is added to the suppression list.
    case optedOut
    /// The message waits for a person. Later ones pass it, until ``ChannelConversation/resumeSending(_:in:)``.
    case held
    /// The provider may have accepted a message that must not be sent twice.
    case uncertain(String)

    /// The reason of a mail that its review rejected. The review itself returns that mail to its agent.
    package static let reviewRejection = "A supervisor rejected the mail."

    /// Whether the current task sends a message at most once.
    @TaskLocal package static var isSentOnce = false

    /// Returns the failure of a request that may have reached the provider.
    package static func interrupted(_ reason: String) -> Self { isSentOnce ? .uncertain(reason) : .unavailable(reason) }

    package var description: String {
        switch self {
        case .unavailable(let reason, _), .deferred(let reason), .unauthorized(let reason), .rejected(let reason),
            .uncertain(let reason):
            reason
        case .optedOut: "The customer has opted out of messages on this channel."
        case .held: "The message waits for a review."
        }
    }

    /// Classifies an error response by its status.
    /// - Parameter reason: the provider's explanation, if it gave one.
    package init(_ response: OutboundClient.Response, reason: String? = nil) {
        let text = reason?.nonBlank ?? "The provider responded with status \(response.status)."
        switch response.status {
        case 401: self = .unauthorized(text)
        case 500... where Self.isSentOnce && response.status != 503: self = .uncertain(text)
        case 408, 425, 429, 500...: self = .unavailable(text, retryAfter: response.retryAfter)
        default: self = .rejected(text)
        }
    }

    /// Returns the pause after this attempt: from 2 s to five minutes, or up to an hour if the provider asks for that.
    package func pause(attempt: Int, jitter: Double) -> TimeInterval {
        let usual = JobKind.backOff(attempt: min(attempt, 8), jitter: jitter)
        guard case .unavailable(_, let asked) = self else { return usual }
        return max(usual, Double(min(asked, 3_600)))
    }
}

/// One of a poll's sources has failed. The account shows the fault, but polling continues at its usual interval.
package struct PartialPollFailure: Error {
    let failure: ChannelFailure
    let interval: TimeInterval

    package init(_ failure: ChannelFailure, interval: TimeInterval) {
        self.failure = failure
        self.interval = interval
    }
}
