import AppCore
import Database
import Foundation
import JSONDocuments

/// One call or message to one address, or the record that a contact was skipped.
package struct Attempt: APIModel {
    package static let schemaName = "CampaignAttempt"
    package static let rules = [
        "campaign": FieldRule(note: "Absent for a message that was sent by the API."),
        "mode": FieldRule(note: "The dialing mode, campaign for a campaign's message, or api."),
        "address": FieldRule(note: "Absent after an erasure, and after its conversation's retention."),
        "sender": FieldRule(note: "The caller ID, or the sending number or address."),
        "placed": FieldRule(note: "Whether the call or message has left, or may have."),
        "result": FieldRule(note: "Absent while it is in progress."),
        "secondsToFlow": FieldRule(note: "From the answer to the start of the message or the flow."),
    ]

    package let id: String
    let position: Int
    package let campaign: String?
    package let division: String?
    let list: String?
    package let contact: Int?
    package let channel: OutboundChannel
    package let mode: String
    package let address: String?
    package let queue: String?
    package let agent: String?
    let tag: String?
    let sender: String?
    let senderName: String?
    package let conversation: String?
    package let startedAt: Date
    package let placed: Bool
    let answeredAt: Date?
    package let endedAt: Date?
    package let result: AttemptResult?
    package let detail: String?
    let wrapUpCode: String?
    let parts: Int?
    let secondsToFlow: Double?
    let talkSeconds: Double?
    let wrapUpSeconds: Double?

    package var isPreview: Bool { mode == DialingSettings.Mode.preview.rawValue }

    init(_ row: Row) throws {
        func text(_ column: String) throws -> String? {
            try row.optional(column).flatMap { (text: String) in text.isEmpty ? nil : text }
        }
        (id, position, contact, mode) = try (
            row.get("id"), row.get("position"), row.optional("contact"), row.get("mode")
        )
        (campaign, division, list, address) = try (text("campaign"), text("division"), text("list"), text("address"))
        (queue, agent, tag, conversation) = try (text("queue"), text("agent"), text("tag"), text("conversation"))
        (sender, senderName, detail, wrapUpCode) = try (
            text("sender"), text("sender_name"), text("detail"), text("code")
        )
        (channel, result) = try (
            OutboundChannel(rawValue: row.get("channel")) ?? .voice, AttemptResult(rawValue: row.get("result"))
        )
        (startedAt, answeredAt, endedAt) = try (row.get("began"), row.optional("answered_at"), row.optional("ended_at"))
        (placed, parts) = try (row.get("is_placed"), row.optional("parts"))
        (talkSeconds, wrapUpSeconds) = try (row.optional("talk_seconds"), row.optional("wrap_up_seconds"))
        let (flow, answer): (Date?, Date?) = (try row.optional("flow_at"), answeredAt)
        secondsToFlow = flow.flatMap { flow in answer.map { (flow.timeIntervalSince($0) * 1_000).rounded() / 1_000 } }
    }

    package static func all(where condition: SQL, in database: some SQLExecutor) async throws -> [Attempt] {
        try await database.query("SELECT * FROM campaign_attempts WHERE \(sql: condition)").map(Attempt.init)
    }

    package static func read(_ id: String, in database: some SQLExecutor) async throws -> Attempt? {
        try await all(where: "id = \(id)", in: database).first
    }
}

/// The facts with which an attempt starts.
package struct NewAttempt: Sendable {
    package var id = Signer.randomID()
    package let channel: OutboundChannel
    package let mode: String
    package var campaign: String?
    package var division: String?
    package var address: String?
    package var queue: String?
    package var agent: String?
    package var tag: String?
    package var sender: String?
    package var senderName: String?
    var list: String?
    var contact: Int?
    /// Set for the record of a skipped contact.
    var skip: (reason: AttemptResult, detail: String?)?

    package init(_ channel: OutboundChannel, mode: String) {
        self.channel = channel
        self.mode = mode
    }

    /// Returns the number of rows that were added. An id that exists is left as it is.
    @discardableResult
    package static func insert(_ attempts: [NewAttempt], now: Date, in transaction: Transaction) async throws -> Int {
        let rows: [JSONValue] = attempts.map {
            let fields: [String: String?] = [
                "id": $0.id, "campaign": $0.campaign ?? "", "division": $0.division ?? "", "list": $0.list ?? "",
                "contact": $0.contact.map(String.init), "channel": $0.channel.rawValue, "mode": $0.mode,
                "address": $0.address,
                "queue": $0.queue ?? "", "agent": $0.agent ?? "", "tag": $0.tag ?? "", "sender": $0.sender,
                "sender_name": $0.senderName,
                "result": $0.skip?.reason.rawValue ?? "", "detail": $0.skip?.detail,
                "ended_at": $0.skip == nil ? nil : now.sqlText,
            ]
            return .object(fields.compactMap { name, text in text.map { .init(name, .text($0)) } })
        }
        let columns =
            "id, campaign, division, list, contact, channel, mode, address, queue, agent, tag, sender, sender_name, result, detail, ended_at"
        return try await transaction.query(
            """
            INSERT INTO campaign_attempts (\(raw: columns), began, updated) SELECT \(raw: columns), \(now), \(now)
            FROM json_populate_recordset(NULL::campaign_attempts, \(JSONValue.list(rows).encodedText)) ON CONFLICT DO NOTHING RETURNING 1
            """
        ).count
    }
}
