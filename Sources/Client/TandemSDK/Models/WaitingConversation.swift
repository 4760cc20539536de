public import Foundation

/// An entry of a queue's waiting list.
public struct WaitingConversation: Decodable, Sendable {
    public let conversation: String
    /// From 1.
    public let position: Int
    public let mediaType: MediaType
    public let priority: Int
    public let waitingSince: Date
}
