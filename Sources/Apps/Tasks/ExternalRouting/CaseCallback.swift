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
        let event = try row.document("event")
        messageId = event["id"]?.text ?? ""
        type = event["type"]?.text ?? ""
        id = try row.get("id")
        subject = try row.get("subject")
        body = try row.get("event")
        state = State(rawValue: try row.get("state")) ?? .pending
        queuedAt = try row.get("queued_at")
        attempts = try row.get("attempts")
        lastAttempt = try row.lastAttempt()
    }
}

extension Row {
    func lastAttempt() throws -> DeliveryAttempt? {
        try optional("last_attempt", as: String.self).map { _ in try json("last_attempt") }
    }
}
