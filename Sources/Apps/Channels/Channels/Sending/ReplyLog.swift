import AppCore
import CardNumbers
import Database
import Foundation
import TandemSDK

/// Carries a reply's options past the cluster, whose messages have none.
///
/// The options are stored before the message is posted. If the sender sees the message before its number is recorded,
/// it finds them by agent and content, so a crash can never turn a private reply public or a forward into a reply.
struct ReplyLog {
    /// The longest time between storing the options and the message's commit.
    private static let postingTime: TimeInterval = 300

    let conversation: String
    let services: Services

    /// Returns the number of the reply with this id, if it was posted.
    func number(of clientId: String, by agent: String) async throws -> Int? {
        try await services.database.query("SELECT number FROM channel_replies WHERE \(sql: isReply(clientId, agent))")
            .first?.optional("number")
    }

    /// Posts a reply with the agent's own rights, and returns its number.
    func post(_ message: NewMessage, _ options: ReplyOptions, clientId: String, by agent: Principal) async throws -> Int
    {
        let row = isReply(clientId, agent.id)
        let fingerprint = Self.fingerprint(message.text, message.attachments)
        try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(conversation, in: transaction)
            let stored = try await transaction.query(
                """
                INSERT INTO channel_replies AS old
                VALUES (\(conversation), \(agent.id), \(clientId), \(fingerprint), \(options.json().encodedText),
                    \(services.now))
                ON CONFLICT (conversation, agent, client_id) DO UPDATE SET time = excluded.time
                WHERE old.fingerprint = excluded.fingerprint AND old.options = excluded.options RETURNING 1
                """)
            guard !stored.isEmpty else { throw Problem.invalid("/clientId", "was used for another reply") }
        }
        do {
            let posted = try await services.cluster.client(for: agent).postMessage(
                message, in: conversation, key: clientId)
            try await services.database.query("UPDATE channel_replies SET number = \(posted.number) WHERE \(sql: row)")
            return posted.number
        } catch let error as TandemError where error.status == 409 || error.status == 422 {
            try await services.database.query("DELETE FROM channel_replies WHERE \(sql: row) AND number IS NULL")
            throw error
        }
    }

    func options(of message: Message) async throws -> ReplyOptions {
        guard let agent = message.agent else { return ReplyOptions() }
        return try await services.database.query(
            """
            UPDATE channel_replies SET number = coalesce(number, \(message.number))
            WHERE conversation = \(conversation) AND agent = \(agent) AND client_id = (
                SELECT client_id FROM channel_replies
                WHERE conversation = \(conversation) AND agent = \(agent)
                  AND (number = \(message.number) OR (number IS NULL AND time > \(message.time - Self.postingTime)))
                  AND fingerprint IN (\(Self.fingerprint(message.text, message.attachments)),
                    \(Self.plainFingerprint(message.text, message.attachments)))
                ORDER BY number NULLS LAST, abs(extract(epoch FROM time - \(message.time)::timestamptz)) LIMIT 1)
            RETURNING options
            """
        ).first?.json("options") ?? ReplyOptions()
    }

    /// Returns the newest replies after a number, oldest first, without their HTML.
    func sent(after number: Int) async throws -> [SentReply] {
        let isWanted: SQL = "conversation = \(conversation) AND number > \(number)"
        let rows = try await services.database.query(
            """
            SELECT number, coalesce(options #- '{mail,html}', jsonb_build_object(
                'visibility', CASE WHEN is_public THEN 'public' WHEN NOT is_public THEN 'private' END)) AS options
            FROM (SELECT * FROM channel_replies WHERE \(sql: isWanted)) replies
            FULL JOIN (SELECT * FROM channel_outgoing WHERE \(sql: isWanted)) outgoing USING (number)
            ORDER BY number DESC LIMIT \(ChannelConversation.messageLimit)
            """)
        return try rows.decodeReadable(SentReply.self, key: "number", services).reversed()
    }

    private func isReply(_ clientId: String, _ agent: String) -> SQL {
        "conversation = \(conversation) AND agent = \(agent) AND client_id = \(clientId)"
    }

    /// It is the same before and after the cluster has masked the text.
    private static func fingerprint(_ text: String, _ attachments: [Attachment]) -> String {
        plainFingerprint(CardMask.wording(of: text), attachments)
    }

    /// The form that release 5f47f1c stored.
    private static func plainFingerprint(_ text: String, _ attachments: [Attachment]) -> String {
        ([text] + attachments.map(\.url)).joined(separator: "\n").digest
    }
}
