import AppCore
import Database
import Foundation

enum DeliveryState: String, Choice {
    case pending, delivered, dead
}

/// One event on its way to one webhook.
struct Delivery: APIModel {
    private struct Envelope: Decodable {
        let type: String
    }

    static let schemaName = "WebhookDelivery"
    static let rules = [
        "messageId": FieldRule(note: "The header webhook-id, the same in every attempt and redelivery."),
        "body": FieldRule(note: "The request's body, exactly as it is signed."),
        "nextAttemptAt": FieldRule(note: "Absent while it waits behind another event of the same subject."),
    ]

    let id: String
    let messageId: String
    let type: String
    let subject: String
    let body: String
    let state: DeliveryState
    let queuedAt: Date
    let attempts: Int
    let lastAttempt: DeliveryAttempt?
    let nextAttemptAt: Date?

    init(_ row: Row) throws {
        id = try row.get("id")
        messageId = try row.get("message_id")
        type = try row.decode("event", as: Envelope.self).type
        subject = try row.get("subject")
        body = try row.get("event")
        state = try row.decode("state")
        queuedAt = try row.get("queued_at")
        attempts = try row.get("attempts")
        lastAttempt = try row.optional("last_attempt", as: String.self).map { _ in try row.json("last_attempt") }
        nextAttemptAt = try row.optional("due_at")
    }
}
