import AppCore
import Database
import Foundation
import JSONDocuments
import Webhooks

/// One callback with the state of its delivery.
struct CaseCallback: APIModel {
    enum State: String, Choice {
        case pending, delivered, skipped, failed
    }

    private struct Stored: Decodable {
        let id: String
        let subject: String
        let event: String
        let state: State
        let queuedAt: Date
        let attempts: Int
        let lastAttempt: DeliveryAttempt?
    }

    private struct Envelope: Decodable {
        let id: String
        let type: String
    }

    static let rules = [
        "messageId": FieldRule(note: "The header webhook-id, the same in every attempt."),
        "state": FieldRule(note: "An assignment that ends before it is delivered is skipped."),
    ]

    let id: String
    let messageId: String
    let type: String
    let subject: String
    let body: String
    let state: State
    let queuedAt: Date
    let attempts: Int
    let lastAttempt: DeliveryAttempt?

    init(_ row: Row) throws {
        let stored = try row.decode(Stored.self)
        let event = try row.decode("event", as: Envelope.self)
        id = stored.id
        messageId = event.id
        type = event.type
        subject = stored.subject
        body = stored.event
        state = stored.state
        queuedAt = stored.queuedAt
        attempts = stored.attempts
        lastAttempt = stored.lastAttempt
    }
}
