import AppCore
import Database
import FlowEngine
import Foundation
import JourneyEvents
import TextAnalysis

/// Records one session for each bot step that a run enters.
package struct SessionStore: Sendable {
    /// A session without an ending.
    struct OpenSession: Decodable {
        let id: Int
        let conversation: String
        let lease: Int
        let flow: String
        let step: String
        let division: String
        let bot: String
        let language: String
        let startedAt: Date
        let lastTurnAt: Date?
        let turns: Int
        let tasks: [BotSession.BotTask]
        let reason: String?
        let isWaiting: Bool
    }

    private static let sentenceLimit = 300
    private static let unansweredLimit = 3

    let services: Services

    /// Returns a conversation's latest sessions, oldest first.
    package func sessions(of conversation: String) async throws -> [BotSession] {
        try await services.database.query(
            """
            SELECT *, code AS wrap_up_code, to_json(ARRAY(
                SELECT unmatched FROM (
                    SELECT number, unmatched FROM bot_turns WHERE session = id AND unmatched <> ''
                    ORDER BY number DESC LIMIT \(Self.unansweredLimit)) latest
                ORDER BY number)) AS unanswered
            FROM bot_sessions WHERE conversation = \(conversation) ORDER BY id DESC LIMIT 20
            """
        )
        .decodeReadable(BotSession.self, services).reversed()
    }

    /// Returns how often the conversation's messages were redacted since the session began.
    func redactions(for request: BotRequest, _ caller: BotCaller) async throws -> Int {
        try await services.database.query("SELECT redactions FROM bot_sessions WHERE \(sql: key(request, caller))")
            .first?.get("redactions") ?? 0
    }

    /// Records that a turn goes to a ``BotService``. Returns false if an attempt that the run has not stored went there.
    /// - Parameter stored: the latest turn that went there according to the run.
    func claimTurn(of request: BotRequest, _ caller: BotCaller, after stored: Int?) async throws -> Bool {
        try await !services.database.transaction { transaction in
            try await transaction.query(
                """
                UPDATE bot_sessions SET sent_turn = \(caller.turn)
                WHERE \(sql: key(request, caller)) AND coalesce(sent_turn, -1) <= \(stored ?? caller.turn - 1) RETURNING id
                """
            ).isEmpty
        }
    }

    /// Starts a session, unless it exists, and returns its bot. Two bots take turns in exact proportion.
    func open(for request: BotRequest, _ caller: BotCaller, bots: ConfigurationStore<Bot>) async throws -> String {
        let first = try await bots.document(request.bot)
        let second = try await bots.document(request.challenger ?? request.bot)
        return try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(caller.conversation.id, in: transaction)
            let existing = try await transaction.query(
                "SELECT bot FROM bot_sessions WHERE \(sql: key(request, caller))")
            if let row = existing.first { return try row.get("bot") }
            var id = request.bot
            var language = first?.language(for: request.language).text
            if let challenger = request.challenger, let second {
                let count: Int = try await transaction.query(
                    """
                    INSERT INTO bot_splits VALUES (\(request.flow), \(request.step), 1)
                    ON CONFLICT (flow, step) DO UPDATE SET sessions = bot_splits.sessions + 1 RETURNING sessions
                    """)[0].get("sessions")
                let share = request.challengerPercent
                if count * share / 100 > (count - 1) * share / 100 {
                    id = challenger
                    language = second.language(for: request.language).text
                }
            }
            let start = SessionEvents(request, caller, bot: id, language: language).start(at: services.now)
            try await transaction.query(
                """
                WITH journey AS (\(sql: JourneyInbox.insertion(of: [start])))
                INSERT INTO bot_sessions (conversation, lease, flow, step, bot, division, language, started_at)
                VALUES (\(caller.conversation.id), \(caller.lease), \(request.flow), \(request.step), \(id),
                    \(caller.conversation.division), \(language ?? ""), \(start.time))
                """)
            // The timer closes the session if its lease was released before this commit.
            try await services.jobs.schedule(
                SessionCloser.jobName, key: caller.conversation.id, at: services.now + SessionCloser.recheck,
                in: transaction)
            return id
        }
    }

    /// - Parameter bot: in its original language, which names the intents for agents and in reports.
    func record(_ turn: DialogTurn, by bot: Bot, of request: BotRequest, _ caller: BotCaller) async throws {
        let tasks = (turn.dialog.past + turn.dialog.open).map { BotSession.BotTask($0, of: bot) }
        let json = try tasks.jsonText()
        var handOver = BotSession.BotContext(turn, of: bot)
        if handOver.cause == .valueRefused, try await services.cluster.isUpgrading() { handOver.cause = .valueUnknown }
        let context = try handOver.jsonText()
        let isUnclear = turn.result == .unmatched || turn.result == .askedBack
        let unmatched = isUnclear ? Words.cleaned(turn.masked, limit: Self.sentenceLimit) : nil
        let isWaiting = turn.reply.outcome == .question && turn.dialog.question != .anythingElse
        let now = services.now
        let events = SessionEvents(request, caller, bot: turn.dialog.bot, language: turn.bot.language)
            .events(of: turn, number: caller.turn, at: now)
        // The update waits for an erasure in progress, and then finds no row.
        try await services.database.query(
            """
            WITH journey AS (\(sql: JourneyInbox.insertion(of: events))), session AS (
                UPDATE bot_sessions SET tasks = \(json), reason = \(turn.reason?.rawValue), is_waiting = \(isWaiting),
                    last_turn_at = \(now), language = \(turn.bot.language), context = \(context)
                WHERE \(sql: key(request, caller)) RETURNING id)
            INSERT INTO bot_turns SELECT id, \(caller.turn), \(turn.result?.rawValue), \(unmatched) FROM session
            WHERE \(turn.result != nil) ON CONFLICT DO NOTHING
            """)
    }

    func conversationsWithOpenSessions(among ids: [String], in transaction: Transaction) async throws -> [String] {
        try await transaction.query(
            "SELECT DISTINCT conversation FROM bot_sessions WHERE ending IS NULL AND conversation = ANY(\(ids))"
        ).map { try $0.get("conversation") }
    }

    /// Returns the oldest first.
    func openSessions(of conversation: String) async throws -> [OpenSession] {
        try await services.database.query(
            """
            SELECT *, (SELECT count(*) FROM bot_turns WHERE session = id) AS turns FROM bot_sessions
            WHERE conversation = \(conversation) AND ending IS NULL ORDER BY id
            """
        ).decodeReadable(OpenSession.self, services)
    }

    func close(
        _ session: OpenSession, as ending: BotSession.Ending, botName: String?, summary: String?, code: String?
    ) async throws {
        let end = SessionEvents(session).end(of: session, as: ending, name: botName, code: code)
        try await services.database.query(
            """
            WITH journey AS (\(sql: JourneyInbox.insertion(of: [end])))
            UPDATE bot_sessions SET ending = \(ending.rawValue), summary = nullif(\(summary), ''), code = \(code)
            WHERE id = \(session.id) AND ending IS NULL
            """)
    }

    /// Returns the newest first, without those in these languages.
    func unmatchedMessages(
        of bot: String, excluding languages: [String], limit: Int, for user: Principal
    ) async throws -> [String] {
        try await services.database.query(
            """
            SELECT unmatched FROM bot_sessions JOIN bot_turns ON session = id
            WHERE bot = \(bot) AND unmatched IS NOT NULL AND language <> ALL(\(languages))
                AND (\(user.seesAllDivisions)
                OR division = ANY(\(user.divisions)))
            ORDER BY id DESC LIMIT \(limit)
            """
        ).map { try $0.get("unmatched") }
    }

    private func key(_ request: BotRequest, _ caller: BotCaller) -> SQL {
        """
        conversation = \(caller.conversation.id) AND lease = \(caller.lease) AND flow = \(request.flow)
            AND step = \(request.step)
        """
    }
}
