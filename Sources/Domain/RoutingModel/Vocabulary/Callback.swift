public import Primitives

/// How an attempt to reach a customer went (routing-semantics 8).
public enum DialOutcome: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    case connected  // wire: tag=0
    case busy  // wire: tag=1
    case noAnswer  // wire: tag=2
    case wrongNumber  // wire: tag=3
    case machine  // wire: tag=4
    case failed  // wire: tag=5
}

/// A customer who is called instead of waiting on the line (routing-semantics 8).
public struct Callback: Sendable, Equatable, WireValue {  // wire: since=23
    public struct Attempt: Sendable, Equatable, WireValue {  // wire: since=23
        public let ended: Instant
        public let outcome: DialOutcome

        public init(ended: Instant, outcome: DialOutcome) {
            self.ended = ended
            self.outcome = outcome
        }
    }

    /// In international form.
    public var number: String
    /// When it enters the line, and from when on its rank counts; nil where the customer stood there before.
    public var due: Instant?
    /// The oldest first, at most ``attemptLimit``.
    public package(set) var attempts: [Attempt] = []  // wire: limit=Self.attemptLimit

    package static let attemptLimit = 100
    /// How far ahead a callback may be agreed.
    public static let horizon = TimeSpan.seconds(30 * 86_400)

    public init(number: String, due: Instant? = nil) {
        self.number = number
        self.due = due
    }

    /// The customer has answered, and is on the line since then.
    public var isReached: Bool { attempts.last?.outcome == .connected }
}
