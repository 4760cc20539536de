public import Foundation

/// One step in a customer's journey.
public struct JourneyEvent: Decodable, Sendable {
    public let type: String
    public let time: Date
    public let conversation: String?
    public let attributes: [String: String]
}
