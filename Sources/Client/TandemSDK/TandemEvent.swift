public import Foundation

/// An update from ``TandemClient/follow(_:after:renewEvery:_:)``.
public enum StreamUpdate: Sendable {
    /// The stream is open, for the first time or again.
    case opened
    /// Events arrive at least once, in order for each entity.
    case event(TandemEvent)
    /// Events were missed. Read the current state again.
    case reset
    /// No node could open the stream. The client keeps trying.
    case unavailable(String)
}

/// An event in CloudEvents 1.0 form.
public struct TandemEvent: Sendable {
    private struct Envelope: Decodable {
        let id: String
        let type: String
        let subject: String
        let division: String?
        let time: Date
    }

    private struct Content<Value: Decodable>: Decodable {
        let data: Value
    }

    /// Unique, and the same each time the event is read.
    public let id: String
    /// As `com.tandem.conversation.messagePosted.v1`.
    public let type: String
    /// The entity, as `conversation/c-…`.
    public let subject: String
    /// Nil for an entity that belongs to no division.
    public let division: String?
    public let time: Date
    /// The position to resume a stream after. In the feed, only pages have one.
    public let position: String?
    /// The whole event as it was received.
    public let json: String

    init(json: String, position: String?) throws(TandemError) {
        guard let envelope = try? TandemJSON.decode(Envelope.self, from: Array(json.utf8)) else {
            throw .unexpectedResponse("an event is not a CloudEvent")
        }
        (id, type, subject) = (envelope.id, envelope.type, envelope.subject)
        (division, time) = (envelope.division, envelope.time)
        (self.position, self.json) = (position, json)
    }

    /// Decodes the event's `data`, for example as ``Offer`` for `com.tandem.offer.alerting.v1`.
    public func data<Value: Decodable>(as type: Value.Type = Value.self) throws -> Value {
        try TandemJSON.decode(Content<Value>.self, from: Array(json.utf8)).data
    }
}
