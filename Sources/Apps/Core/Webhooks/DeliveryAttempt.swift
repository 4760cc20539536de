import AppCore
import Foundation

/// The result of one request to a receiver.
package struct DeliveryAttempt: APIModel {
    /// The next state of a delivery.
    package enum Outcome: Equatable {
        case delivered
        case retry(at: Date)
        case dead
    }

    package static let schemaName = "WebhookAttempt"
    package static let rules = [
        "status": FieldRule(note: "The HTTP status, if the receiver responded."),
        "error": FieldRule(note: "Why there was no response."),
        "retryAfterSeconds": FieldRule(note: "The pause that the receiver asked for, up to an hour."),
    ]
    private static let longestRetryAfter = 3_600

    /// When the attempt ended.
    package let time: Date
    package let milliseconds: Int
    package let status: Int?
    package let error: String?
    let retryAfterSeconds: Int?

    package init(time: Date, milliseconds: Int, status: Int? = nil, error: String? = nil, retryAfter: Int = 0) {
        self.time = time
        self.milliseconds = milliseconds
        self.status = status
        self.error = error
        retryAfterSeconds = retryAfter > 0 ? min(retryAfter, Self.longestRetryAfter) : nil
    }

    package var summary: String { error ?? "HTTP \(status ?? 0)" }
    package var isSuccess: Bool { (200..<300).contains(status ?? 0) }
    /// Whether the receiver wants no more requests.
    var isGone: Bool { status == 410 }

    /// - Parameters:
    ///   - number: the number of this attempt, from 1.
    ///   - deadline: the time of the last retry.
    ///   - jitter: from 0 to 1.
    package func outcome(number: Int, deadline: Date, jitter: Double) -> Outcome {
        if isSuccess { return .delivered }
        guard time < deadline else { return .dead }
        let pause = max(JobKind.backOff(attempt: number, jitter: jitter), TimeInterval(retryAfterSeconds ?? 0))
        return .retry(at: min(time + pause, deadline))
    }
}
