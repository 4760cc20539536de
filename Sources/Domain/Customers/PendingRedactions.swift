public import Primitives

/// The redactions that the nodes must still finish.
public struct PendingRedactions: Sendable, Equatable, WireValue {  // wire: since=25
    /// Further ones stay hidden from readers, and are finished by their requests.
    public static let limit = 10_000

    /// The conversations whose messages are being copied under a new key.
    public internal(set) var conversations: [ConversationID] = []  // wire: limit=Self.limit
    /// The step of the list at which the last key was deleted. Nil once no disk has that key.
    public internal(set) var unpurgedStep: UInt64?

    public init() {}

    mutating func begin(_ id: ConversationID) { conversations.append(id) }

    mutating func finish(_ id: ConversationID, at step: UInt64) {
        conversations.removeAll { $0 == id }
        unpurgedStep = step
    }

    mutating func purge(through step: UInt64) { if unpurgedStep ?? .max <= step { unpurgedStep = nil } }
}
