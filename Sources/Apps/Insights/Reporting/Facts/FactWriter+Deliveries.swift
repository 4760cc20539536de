import AppCore
import Database
import Foundation
import TandemSDK

extension FactWriter {
    /// Applies `deliveryChanged` events, in order. A late receipt can take a failure back.
    /// - Returns: whether a response has changed, which must then be measured.
    func changeDeliveries(_ events: [FactEvent]) async throws -> Bool {
        guard !events.isEmpty else { return false }
        let numbers = events.map { String($0.integer("number")) }
        let states = events.map { $0["state"] ?? "" }
        let times = events.map { TandemJSON.text(of: $0.time) }
        let rows = try await transaction.query(
            """
            UPDATE report_messages SET failed = is_failed FROM (
                SELECT DISTINCT ON (id, posted) id, posted, time, state = 'failed' AS is_failed
                FROM unnest(\(events.map(\.subject))::text[], \(numbers)::integer[], \(states)::text[],
                    \(times)::timestamptz[])
                    WITH ORDINALITY AS change (id, posted, state, time, position)
                ORDER BY id, posted, position DESC) AS latest
            WHERE conversation = id AND number = posted AND failed <> is_failed AND interaction = (
                SELECT max(interaction) FROM report_messages WHERE conversation = id AND number = posted
                    AND began <= time)
            RETURNING began, conversation, interaction, number, sender
            """)
        var changed: [Date] = try rows.map { try $0.get("began") }
        for row in rows where try row.get("sender", as: String.self) == "agent" {
            changed += try await findResponses(
                in: row.get("conversation"), interaction: row.get("interaction"), from: row.get("number"))
        }
        try await FactSource.messages.invalidate(Set(changed.map(\.quarter)), now: now, in: transaction)
        return changed.count > rows.count
    }

    /// A failed message is no response, so the customer's wait lasts until the next one that has not failed.
    /// - Returns: the times of the messages that have changed, from the one with this number on.
    private func findResponses(in conversation: String, interaction: Int, from first: Int) async throws -> [Date] {
        let own: SQL = "conversation = \(conversation) AND interaction = \(interaction)"
        return try await transaction.query(
            """
            WITH rounds AS (
                SELECT number, began, sender, is_reply,
                    count(*) FILTER (WHERE is_reply) OVER (ORDER BY number DESC) AS replies_left
                FROM report_messages,
                    LATERAL (SELECT sender = 'agent' AND NOT failed AND forward IS NOT TRUE AS is_reply) AS kind
                WHERE \(sql: own)),
            waits AS (
                SELECT number AS posted, began AS sent, replies_left, is_reply,
                    min(began) FILTER (WHERE sender = 'customer') OVER (PARTITION BY replies_left) AS since
                FROM rounds),
            waiting AS (
                UPDATE report_interactions SET unanswered = (SELECT min(since) FROM waits WHERE replies_left = 0)
                WHERE conversation = \(conversation) AND number = \(interaction))
            UPDATE report_messages SET response = waited, open_response = NULL, unmeasured = waited IS NOT NULL
            FROM waits,
                LATERAL (SELECT CASE WHEN is_reply THEN round(1000 * date_part('epoch', sent - since)) END AS waited)
                    AS found
            WHERE \(sql: own) AND number = posted AND posted >= \(first) AND response IS DISTINCT FROM waited
            RETURNING began
            """
        ).map { try $0.get("began") }
    }
}
