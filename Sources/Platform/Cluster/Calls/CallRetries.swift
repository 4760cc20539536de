package import Primitives

/// The retry policy of one call: which failures are retried, for how long, and which error the caller finally gets.
///
/// A call that was certainly not executed is retried for ``TandemSystem/holdTime``. After an unknown outcome, a call is
/// retried only if repeating it is harmless, and until the caller's timeout. Once one attempt has an unknown outcome,
/// so has the call, until a later attempt gets a reply.
package struct CallRetries: Sendable {
    package enum Next: Sendable, Equatable {
        case again(after: TimeSpan)
        case fail(CallError)
    }

    private static let firstPause = TimeSpan.milliseconds(20)
    private static let longestPause = TimeSpan.milliseconds(200)

    /// The caller's deadline, which covers all attempts.
    private let end: Instant
    private let mayRepeat: Bool
    private var pause = Self.firstPause
    private var firstFailure: Instant?
    private var unknown: CallError?

    /// - Parameters:
    ///   - end: the caller's deadline, counted from the first attempt.
    ///   - mayRepeat: whether the command is idempotent or has an idempotency key.
    package init(until end: Instant, mayRepeat: Bool) {
        self.end = end
        self.mayRepeat = mayRepeat
    }

    package mutating func next(after error: CallError, at now: Instant) -> Next {
        let held = (firstFailure ?? now) + TandemSystem.holdTime
        firstFailure = firstFailure ?? now
        let limit: Instant
        switch error {
        case .keyReused, .tooLarge, .malformed: return .fail(error)
        // The leader has tried every replica, and a list or backup can meet thousands of these.
        case .notExecuted(.unreadable) where unknown == nil: return .fail(error)
        case .notExecuted: limit = unknown == nil ? min(held, end) : end
        case .outcomeUnknown:
            unknown = error
            limit = mayRepeat ? end : now
        }
        guard now + pause < limit else { return .fail(unknown ?? error) }
        defer { pause = min(pause * 2, Self.longestPause) }
        return .again(after: pause)
    }
}
