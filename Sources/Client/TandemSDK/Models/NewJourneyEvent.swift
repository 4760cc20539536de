public import Foundation

/// An event to add to a customer's journey.
public struct NewJourneyEvent: Encodable, Sendable {
    public var type: String
    /// Nil means now.
    public var time: Date?
    public var conversation: String?
    public var attributes: [String: String]?

    public init(type: String, time: Date? = nil, attributes: [String: String]? = nil) {
        self.type = type
        self.time = time
        self.attributes = attributes
    }
}

/// The outcome for one line of a batch.
public struct LineResult: Decodable, Sendable {
    /// The position in the batch, from 1.
    public let line: Int
    public let status: Int
    public let detail: String?
    public let errors: [APIProblem.FieldError]?
}
