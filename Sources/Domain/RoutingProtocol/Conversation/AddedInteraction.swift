public import Primitives

/// What a conversation keeps of an interaction in a second medium, which is an entity of its own (decision 0031).
public struct AddedInteraction: Sendable, Equatable, WireValue {  // wire: since=23
    /// Of one conversation, one after the other.
    public static let limit = 20
    /// How long its creation may be under way.
    private static let creationTimeout = TimeSpan.seconds(300)

    public let id: ConversationID
    package let time: Instant

    package init(id: ConversationID, time: Instant) { (self.id, self.time) = (id, time) }

    /// Whether it is open or about to be; what is not there for long was lost with its shard, or is in no backup.
    /// - Parameter view: what its entity says; nil where that knows nothing.
    public func isOpen(_ view: ConversationView?, at now: Instant) -> Bool {
        view.map { $0.ended == nil } ?? (now < time + Self.creationTimeout)
    }
}
