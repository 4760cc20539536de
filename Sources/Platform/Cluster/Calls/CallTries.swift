package import Primitives

/// The tries of one call: which failure is tried again, for how long, and what the caller is told in the end.
///
/// What was certainly not executed is tried again for ``TandemSystem/holdTime``; an unknown outcome only where a
/// repetition is harmless, until the caller's patience ends. Once the outcome of one try is unknown, so is that of the
/// call, whatever becomes of later tries, until one of them has a reply.
package struct CallTries: Sendable {
    package enum Next: Sendable, Equatable {
        case again(after: TimeSpan)
        case fail(CallError)
    }

    private static let firstPause = TimeSpan.milliseconds(20)
    private static let longestPause = TimeSpan.milliseconds(200)

    /// Until when the caller waits, whatever the tries have taken.
    private let end: Instant
    private let mayRepeat: Bool
    private var pause = Self.firstPause
    private var firstFailure: Instant?
    private var unknown: CallError?

    /// - Parameters:
    ///   - end: when the caller's patience ends, which began with the first try.
    ///   - mayRepeat: twice is as once, or it carries a key.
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
