import AppCore
import Database
import Foundation
import JSONDocuments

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
            """
            id, campaign, division, list, contact, channel, mode, address, queue, agent, tag, sender, sender_name,
                result, detail, ended_at
            """
        return try await transaction.query(
            """
            INSERT INTO campaign_attempts (\(raw: columns), began, updated) SELECT \(raw: columns), \(now), \(now)
            FROM json_populate_recordset(NULL::campaign_attempts, \(JSONValue.list(rows).encodedText))
            ON CONFLICT DO NOTHING RETURNING 1
            """
        ).count
    }
}
