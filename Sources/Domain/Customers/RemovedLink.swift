public import Primitives

/// A conversation that is no longer a customer's. Archives cannot be edited, so readers skip its events.
public struct RemovedLink: Sendable, Equatable, WireValue {  // wire: since=25
    /// The most that a customer stores. The events of older ones appear in the journey again.
    public static let limit = 1_000

    public let conversation: ConversationID
    /// The journey has the conversation's events up to this time.
    public let time: Instant

    public init(_ conversation: ConversationID, at time: Instant) {
        self.conversation = conversation
        self.time = time
    }
}
