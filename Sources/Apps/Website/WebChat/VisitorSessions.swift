import AppCore
import Database
import Foundation
import Languages
import Localization
import MessageStore
import TandemSDK

/// A visitor's session: one chat, or one messaging thread with its conversations.
struct VisitorSession: Decodable, Sendable {
    let id: String
    let deployment: String
    /// The deployment's mode when the session began.
    let mode: WebDeployment.Mode
    let details: VisitorDetails
    /// Oldest first.
    let conversations: [String]
    /// When a socket was last open, or a client without one last polled.
    let seenAt: Date
    /// When the chat was last found on hold or parked.
    let heldAt: Date?
    /// When the chat was first found waiting with nobody on queue, which makes it a left message.
    let unstaffedAt: Date?
    /// The session lasts at least until then; ``VisitorSessions/find(_:)`` extends it.
    let expiresAt: Date
    /// When the last socket closed; nil while one is open.
    let leftAt: Date?
    /// Identifies the customer for whom the site has vouched. The name and address in `details` are then the site's.
    let subject: String?
    /// That customer's id in the centre's records.
    let externalId: String?
    /// The address that a link has confirmed.
    let confirmedEmail: String?
    /// Whether the visitor has asked for no more mail.
    let mailStopped: Bool?
    /// The agent's segment that the visitor rated last.
    let ratedSegment: String?
    /// The newest conversation that the centre has reopened after its rating, which then needs no other.
    let ratedConversation: String?

    /// The confirmed address, to which unread replies may be mailed.
    var mailAddress: String? {
        mailStopped == true ? nil : confirmedEmail ?? (subject == nil ? nil : details.email)
    }

    /// How long the session outlasts its last conversation.
    var viewWindow: TimeInterval {
        subject != nil && mode == .messaging ? VisitorSessions.signedThreadWindow : VisitorSessions.viewWindow
    }

    /// The owner of the files that the visitor uploads.
    var fileOwner: String { Self.fileOwner(id) }

    /// The topic on which a new conversation of the session is signalled.
    static func topic(_ id: String) -> String { "visitor/\(id)" }
    /// The signal that a session's status has changed without an event of its conversation.
    static func change(_ id: String) -> Signal { Signal("status", on: topic(id)) }
    static func fileOwner(_ id: String) -> String { "web:\(id)" }
}

/// The tables of visitors' sessions.
struct VisitorSessions: Sendable {
    /// A session ends this long after its last conversation did.
    static let viewWindow: TimeInterval = 72 * 3_600
    /// The same for the messaging thread of a signed-in customer.
    static let signedThreadWindow: TimeInterval = 90 * 86_400
    static let expiryKind = "web-chat.expire"

    let services: Services

    init(_ services: Services) { self.services = services }

    /// Returns the new session's id.
    func create(deployment: String, mode: WebDeployment.Mode, details: VisitorDetails) async throws -> String {
        try await services.database.transaction {
            try await insert(deployment: deployment, mode: mode, details: details, identity: nil, in: $0)
        }
    }

    /// Creates the next session of a signed-in customer. If another device has just done so, returns that one's id.
    /// - Parameter previous: the customer's newest session, as the caller has read it.
    func create(
        for identity: SignedIdentity, after previous: String?, deployment: String, mode: WebDeployment.Mode,
        details: VisitorDetails
    ) async throws -> String {
        try await services.database.transaction { transaction in
            try await transaction.lock("web-subject/\(identity.subject)")
            if let newest = try await newest(of: identity, mode: mode, in: transaction), newest != previous {
                return newest
            }
            return try await insert(
                deployment: deployment, mode: mode, details: details.vouched(by: identity), identity: identity,
                in: transaction)
        }
    }

    /// Returns the id of a signed-in customer's newest session, which may have expired.
    func newest(
        of identity: SignedIdentity, mode: WebDeployment.Mode, in database: some SQLExecutor
    ) async throws -> String? {
        try await database.query(
            """
            SELECT id FROM web_sessions WHERE subject = \(identity.subject) AND mode = \(mode.rawValue)
            ORDER BY signed_at DESC LIMIT 1
            """
        ).first?.get("id")
    }

    func setLanguage(_ language: LanguageTag, of session: String) async throws {
        try await services.database.query(
            """
            UPDATE web_sessions SET visitor = visitor::jsonb || jsonb_build_object('language', \(language.text)::text)
            WHERE id = \(session)
            """)
    }

    /// Gives a guest's session to a signed-in customer, or updates the details of the customer's own.
    func assign(_ session: VisitorSession, to identity: SignedIdentity) async throws {
        let details = try session.details.vouched(by: identity).json().encodedText
        try await services.database.query(
            """
            UPDATE web_sessions SET subject = \(identity.subject), external_id = \(identity.externalID),
                visitor = \(details), confirmed_email = NULL, signed_at = coalesce(signed_at, \(services.now)),
                taken_at = CASE WHEN subject IS NULL THEN \(services.now) ELSE taken_at END
            WHERE id = \(session.id) AND (subject IS NULL OR subject = \(identity.subject))
            """)
    }

    func session(of conversation: String) async throws -> VisitorSession? {
        let rows = try await services.database.query(
            "SELECT session FROM web_conversations WHERE conversation = \(conversation)")
        guard let row = rows.first else { return nil }
        return try await load(row.get("session"))
    }

    /// Records that the conversation ends for a reason on the visitor's side.
    func didClose(_ conversation: Conversation) async throws {
        try await services.database.query(
            "UPDATE web_conversations SET closed_ticket = \(conversation.ticket) WHERE conversation = \(conversation.id)"
        )
    }

    /// Whether the visitor has not closed the conversation, and has not left the page of a live chat.
    func hasVisitor(in conversation: Conversation) async throws -> Bool {
        try await !services.database.query(
            """
            SELECT FROM web_conversations link JOIN web_sessions ON web_sessions.id = session
            WHERE conversation = \(conversation.id) AND closed_ticket IS DISTINCT FROM \(conversation.ticket)
                AND (left_at IS NULL OR \(conversation.mediaTypeValue != .chat))
            """
        ).isEmpty
    }

    /// Returns nil if the session has expired.
    /// A session with an open conversation never expires, so that no reply is lost.
    func find(_ id: String) async throws -> VisitorSession? {
        guard let session = try await load(id) else { return nil }
        guard session.expiresAt <= services.now else { return session }
        // Agents write to the cluster directly, so only the cluster knows the last activity.
        guard let last = session.conversations.last,
            let conversation = try await services.cluster.client(forChannel: WebChat.channel).conversationIfPresent(
                last)
        else { return nil }
        let expiry = (conversation.endedAt ?? services.now) + session.viewWindow
        guard services.now < expiry else { return nil }
        try await services.database.query("UPDATE web_sessions SET expires_at = \(expiry) WHERE id = \(id)")
        return try await load(id)
    }

    /// Adds a conversation to the session, and starts a chat's timeouts.
    func add(_ conversation: String, to session: VisitorSession, line: String?, _ referral: Referral?) async throws {
        try await services.database.transaction { transaction in
            try await referral?.didOpen(conversation, transaction)
            try await transaction.query(
                """
                INSERT INTO web_conversations (session, conversation, service_line)
                VALUES (\(session.id), \(conversation), \(line))
                ON CONFLICT (session, conversation) DO UPDATE
                SET service_line = excluded.service_line, late_language = NULL, late_skills = NULL
                """
            )
            guard session.mode == .chat else { return }
            try await services.jobs.schedule(ChatTimeoutJob.name, key: session.id, at: services.now, in: transaction)
        }
        services.hub.publish(Signal("conversation", on: VisitorSession.topic(session.id), ["id": conversation]))
    }

    /// Returns the line with which each conversation was last opened, or else its deployment's present one.
    func serviceLines(of conversations: [String]) async throws -> [String: String] {
        let rows = try await services.database.query(
            """
            SELECT conversation, service_line, deployment FROM web_conversations
            JOIN web_sessions ON web_sessions.id = session WHERE conversation = ANY(\(conversations))
            """)
        let deployments = ConfigurationStore<WebDeployment>(services)
        var lines: [String: String] = [:]
        for row in rows {
            var line: String? = try row.optional("service_line")
            do {
                if line == nil { line = try await deployments.document(row.get("deployment"))?.hoursServiceLine }
            } catch let error as UnreadableData {
                services.failures.report("a web deployment cannot be read", error)
            }
            lines[try row.get("conversation")] = line
        }
        return lines
    }

    /// - Parameter hasLeft: whether their last socket is closing.
    func markSeen(_ ids: [String], hasLeft: Bool = false) async throws {
        let leftAt: Date? = hasLeft ? services.now : nil
        // Locked in order, because several instances can hold sockets of the same sessions.
        try await services.database.query(
            """
            UPDATE web_sessions SET seen_at = \(services.now), left_at = \(leftAt)
            WHERE id IN (SELECT id FROM web_sessions WHERE id = ANY(\(ids)) ORDER BY id FOR NO KEY UPDATE)
            """)
    }

    func markHeld(_ id: String) async throws {
        try await services.database.query("UPDATE web_sessions SET held_at = \(services.now) WHERE id = \(id)")
    }

    func markUnstaffed(_ id: String) async throws {
        try await services.database.query("UPDATE web_sessions SET unstaffed_at = \(services.now) WHERE id = \(id)")
    }

    /// Deletes a session, with the visitor's details, once it has expired.
    var expiryJob: JobKind {
        JobKind(Self.expiryKind, .atLeastOnce(attempts: 50)) { job in
            if let session = try await find(job.key) { return .again(at: session.expiresAt) }
            try await services.database.transaction { try await delete(job.key, in: $0) }
            return .done
        }
    }

    func delete(_ id: String, in transaction: Transaction) async throws {
        try await InboundMessages(channel: WebChat.channel, services).delete(thread: id, in: transaction)
        try await transaction.query("DELETE FROM web_sessions WHERE id = \(id)")
    }

    private func insert(
        deployment: String, mode: WebDeployment.Mode, details: VisitorDetails, identity: SignedIdentity?,
        in transaction: Transaction
    ) async throws -> String {
        let id = Signer.randomID()
        let now = services.now
        let signedAt: Date? = identity == nil ? nil : now
        try await transaction.query(
            """
            INSERT INTO web_sessions
                (id, deployment, mode, visitor, seen_at, expires_at, subject, external_id, signed_at)
            VALUES (\(id), \(deployment), \(mode.rawValue), \(try details.json().encodedText), \(now),
                \(now + Self.viewWindow), \(identity?.subject), \(identity?.externalID), \(signedAt))
            """)
        try await services.jobs.schedule(Self.expiryKind, key: id, at: now + Self.viewWindow, in: transaction)
        return id
    }

    private func load(_ id: String) async throws -> VisitorSession? {
        let rows = try await services.database.query(
            """
            SELECT *, visitor AS details, to_json(ARRAY(
                SELECT conversation FROM web_conversations WHERE session = \(id) ORDER BY id)) AS conversations,
                (SELECT segment FROM web_ratings JOIN web_conversations USING (conversation) WHERE session = \(id)
                    ORDER BY web_conversations.id DESC, updated DESC LIMIT 1) AS rated_segment,
                (SELECT conversation FROM web_ratings JOIN web_conversations USING (conversation)
                    WHERE session = \(id) AND is_continued ORDER BY web_conversations.id DESC LIMIT 1)
                    AS rated_conversation
            FROM web_sessions WHERE id = \(id)
            """)
        return try rows.first?.decode(VisitorSession.self)
    }
}
