import AppCore
import Database
import Foundation

/// The messages to send, in `channel_outgoing`, and the parts of them that have left, in `channel_parts`.
struct OutgoingStore {
    enum State: String, Decodable, SQLParameter {
        case pending, sent, failed
    }

    struct Pending: Decodable {
        let id: Int
        let token: String
        let conversation: String?
        let number: Int?
        /// Nil if the text is in the conversation.
        let text: String?
        let time: Date
        let attempts: Int
        let retryAt: Date?
        let failingSince: Date?
        let traceId: String?
        let waitReason: String?
        /// Whether a receipt has brought it back after it was reported as sent.
        let isReturned: Bool
    }

    /// A message that is in a conversation.
    struct Posted: Decodable {
        let conversation: String
        let number: Int
    }

    struct Delivery: Decodable {
        let conversation: String
        let number: Int
        let state: State
        let parts: Int
        let isNotice: Bool
        /// Whether all parts are delivered.
        let isComplete: Bool
    }

    struct Progress: Decodable {
        let id: Int
        let sentParts: [Int]
        /// Has a part once for each time that a receipt has returned it.
        let returnedParts: [Int]
        /// The attempts without a known outcome, including one that has just begun.
        let openAttempts: Int

        /// Returns a part's idempotency key. A returned part gets a new one, or it would pass for a repeated request.
        func key(of part: Int, in message: String) -> String {
            let returns = returnedParts.count { $0 == part }
            return "\(message)-\(part)" + (returns == 0 ? "" : "-\(returns)")
        }
    }

    private static let progress: SQL = """
        id, to_json(ARRAY(SELECT part FROM channel_parts WHERE outgoing = id)) AS sent_parts,
            to_json(returned_parts) AS returned_parts, open_attempts
        """

    let database: any SQLExecutor

    func nextPending(in thread: String, after cursor: Int) async throws -> Pending? {
        try await database.query(
            """
            SELECT * FROM channel_outgoing WHERE thread = \(thread) AND state = 'pending' AND id > \(cursor)
            ORDER BY id LIMIT 1
            """
        ).first?.decode(Pending.self)
    }

    func posted(_ id: Int, in thread: String) async throws -> Posted? {
        try await database.query(
            "SELECT * FROM channel_outgoing WHERE id = \(id) AND thread = \(thread) AND number IS NOT NULL"
        ).first?.decode(Posted.self)
    }

    /// Returns nil for a message that is not in a conversation.
    func delivery(of id: Int) async throws -> Delivery? {
        try await database.query(
            """
            SELECT *, parts = (SELECT count(*) FROM channel_parts WHERE outgoing = id AND is_delivered) AS is_complete
            FROM channel_outgoing WHERE id = \(id) AND number IS NOT NULL
            """
        ).first?.decode(Delivery.self)
    }

    /// Records the number of parts and the time of the first one, and opens an attempt unless `part` has left.
    /// Returns nil if the message is no longer pending.
    func prepare(_ id: Int, part: Int, of parts: Int, isPublic: Bool, now: Date) async throws -> Progress? {
        try await database.query(
            """
            UPDATE channel_outgoing SET parts = \(parts), is_public = \(isPublic), started_at = CASE
                WHEN EXISTS (SELECT FROM channel_parts WHERE outgoing = \(id)) THEN started_at ELSE \(now) END,
                open_attempts = open_attempts
                    + (NOT EXISTS (SELECT FROM channel_parts WHERE outgoing = \(id) AND part = \(part)))::integer
            WHERE id = \(id) AND state = 'pending' RETURNING \(sql: Self.progress)
            """
        ).first?.decode(Progress.self)
    }

    /// Returns the numbers of the messages that began to leave after this time.
    func started(after time: Date, in conversation: String) async throws -> [Int] {
        try await database.query(
            "SELECT number FROM channel_outgoing WHERE conversation = \(conversation) AND started_at > \(time)"
        ).compactMap { try $0.optional("number", as: Int.self) }
    }

    /// Adds the first message of a conversation as sent, so that the feed does not queue it as a reply.
    func addNotice(in conversation: String, thread: String, at time: Date) async throws {
        try await database.query(
            """
            INSERT INTO channel_outgoing (thread, conversation, number, state, is_notice, is_public, time)
            VALUES (\(thread), \(conversation), 1, 'sent', true, false, \(time)) ON CONFLICT DO NOTHING
            """)
    }

    /// Records the number of parts. Returns nil if the notice was erased.
    func prepareNotice(in conversation: String, parts: Int, now: Date) async throws -> Progress? {
        try await database.query(
            """
            UPDATE channel_outgoing SET parts = \(parts), started_at = \(now)
            WHERE conversation = \(conversation) AND is_notice RETURNING \(sql: Self.progress)
            """
        ).first?.decode(Progress.self)
    }

    /// - Parameter attempts: the open attempts that this explains. They stay open if another run has sent the part.
    func addPart(
        _ index: Int, of id: Int, account: String, sent: SentPart, closing attempts: Int = 0, at time: Date
    ) async throws {
        try await database.query(
            """
            WITH added AS (INSERT INTO channel_parts (outgoing, part, account, external_id, relay_id, sent_at)
            SELECT id, \(index), \(account), \(sent.id?.storable(ChannelContext.idLimit)), \(sent.relayId), \(time)
            FROM channel_outgoing WHERE id = \(id) ON CONFLICT DO NOTHING RETURNING outgoing)
            UPDATE channel_outgoing SET open_attempts = greatest(open_attempts - \(attempts), 0)
            FROM added WHERE id = added.outgoing AND \(attempts > 0)
            """)
    }

    /// Records that an attempt has sent nothing.
    func closeAttempt(of id: Int) async throws {
        try await database.query(
            "UPDATE channel_outgoing SET open_attempts = greatest(open_attempts - 1, 0) WHERE id = \(id)")
    }

    /// Returns the numbers of the sent or failed messages that had an attempt with an unknown outcome.
    func unconfirmed(in conversation: String, after number: Int) async throws -> [Int] {
        try await database.query(
            """
            SELECT number FROM channel_outgoing
            WHERE conversation = \(conversation) AND number > \(number) AND state <> 'pending' AND open_attempts > 0
            ORDER BY number DESC LIMIT \(ChannelConversation.messageLimit)
            """
        ).compactMap { try $0.optional("number", as: Int.self) }.reversed()
    }

    func postpone(_ id: Int, until time: Date, failingSince since: Date, reason: String) async throws {
        try await database.query(
            """
            UPDATE channel_outgoing SET attempts = attempts + 1, retry_at = \(time), failing_since = \(since),
                wait_reason = \(reason.storable(600))
            WHERE id = \(id)
            """)
    }

    /// Records that a message waits for its account, which does not count towards its retry period.
    func hold(_ id: Int, reason: String, wasTried: Bool) async throws {
        try await database.query(
            """
            UPDATE channel_outgoing SET attempts = attempts + \(wasTried ? 1 : 0), failing_since = NULL,
                wait_reason = \(reason.storable(600))
            WHERE id = \(id)
            """)
    }

    /// Makes a message pending again. Returns false if it has failed, or its text is gone.
    func takeBack(_ id: Int, reason: String) async throws -> Bool {
        try await !database.query(
            """
            UPDATE channel_outgoing SET state = 'pending', is_returned = true, attempts = attempts + 1, retry_at = NULL,
                failing_since = NULL, wait_reason = \(reason.storable(600))
            WHERE id = \(id) AND state <> 'failed' AND (number IS NOT NULL OR text IS NOT NULL) RETURNING 1
            """
        ).isEmpty
    }

    /// - Parameter isRetry: it counts towards the part's limit of passing failures.
    func removePart(_ index: Int, of id: Int, isRetry: Bool) async throws {
        try await database.query(
            """
            WITH removed AS (DELETE FROM channel_parts WHERE outgoing = \(id) AND part = \(index))
            UPDATE channel_outgoing SET returned_parts = returned_parts || \(index)::integer,
                retried_parts = CASE WHEN \(isRetry) THEN retried_parts || \(index)::integer ELSE retried_parts END
            WHERE id = \(id)
            """)
    }

    func waiting(in conversation: String) async throws -> [WaitingReply] {
        try await database.query(
            """
            SELECT number, wait_reason AS reason FROM channel_outgoing
            WHERE conversation = \(conversation) AND state = 'pending' AND wait_reason IS NOT NULL
            ORDER BY number LIMIT \(ChannelConversation.messageLimit)
            """
        ).decode()
    }

    /// Makes an account's pending messages due, and returns their threads.
    func makeDue(account: String) async throws -> Set<String> {
        let rows = try await database.query(
            """
            UPDATE channel_outgoing SET retry_at = NULL FROM channel_threads
            WHERE state = 'pending' AND thread = channel_threads.id AND account = \(account) RETURNING thread
            """)
        return Set(try rows.map { try $0.get("thread") })
    }

    /// Returns the threads of the account's newest replies or notices, back to the last one that its provider accepted.
    /// - Parameter failure: counts as failed, which its row may not show yet.
    func threadsRefusedInARow(
        of account: String, including failure: FailedReply, areNotices: Bool, now: Date
    ) async throws -> Set<String> {
        let isThis: SQL = "outgoing.conversation = \(failure.conversation) AND number = \(failure.number)"
        let rows = try await database.query(
            """
            SELECT thread, state <> 'sent' AS is_refused
            FROM channel_outgoing outgoing JOIN channel_threads ON thread = channel_threads.id
            WHERE account = \(account) AND time > \(now - 86_400) AND started_at IS NOT NULL
                AND is_notice = \(areNotices) AND (state <> 'pending' OR \(sql: isThis))
            ORDER BY started_at DESC LIMIT 50
            """)
        return Set(try rows.prefix { try $0.get("is_refused") }.map { try $0.get("thread") })
    }

    /// Ends a pending message, unless a receipt has just returned one of its parts.
    /// - Returns: whether it has ended with an open attempt.
    func finish(_ id: Int, as state: State) async throws -> Bool {
        try await database.query(
            """
            UPDATE channel_outgoing SET state = \(state), wait_reason = NULL WHERE id = \(id) AND state = 'pending'
                AND (\(state == .failed) OR NOT is_returned
                    OR parts <= (SELECT count(*) FROM channel_parts WHERE outgoing = \(id)))
            RETURNING open_attempts > 0 AS is_open
            """
        ).first?.get("is_open") ?? false
    }

    func markDelivered(part: Int, of id: Int) async throws {
        try await database.query(
            "UPDATE channel_parts SET is_delivered = true WHERE outgoing = \(id) AND part = \(part)")
    }

    func markFailed(_ id: Int) async throws {
        try await database.query("UPDATE channel_outgoing SET state = 'failed', wait_reason = NULL WHERE id = \(id)")
    }
}
