public import Primitives

/// The outcome of a call to a customer (routing-semantics 8).
public enum DialOutcome: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    case connected  // wire: tag=0
    case busy  // wire: tag=1
    case noAnswer  // wire: tag=2
    case wrongNumber  // wire: tag=3
    case machine  // wire: tag=4
    case failed  // wire: tag=5
}

/// A request to call a customer back instead of keeping them waiting (routing-semantics 8).
public struct Callback: Sendable, Equatable, WireValue {  // wire: since=23
    public struct Attempt: Sendable, Equatable, WireValue {  // wire: since=23
        public let ended: Instant
        public let outcome: DialOutcome

        public init(ended: Instant, outcome: DialOutcome) {
            self.ended = ended
            self.outcome = outcome
        }
    }

    /// The phone number in international format.
    public var number: String
    /// When it enters the waiting list, which is also where its rank counts from. Nil if the customer was already
    /// waiting.
    public var due: Instant?
    /// Oldest first, at most ``attemptLimit``.
    public package(set) var attempts: [Attempt] = []  // wire: limit=Self.attemptLimit

    package static let attemptLimit = 100
    /// How far ahead a callback can be scheduled.
    public static let horizon = TimeSpan.seconds(30 * 86_400)

    public init(number: String, due: Instant? = nil) {
        self.number = number
        self.due = due
    }

    /// Whether the customer answered the last call.
    public var isReached: Bool { attempts.last?.outcome == .connected }
}
