import AppCore
import Database
import FlowEngine
import Foundation
import TandemSDK
import TextAnalysis

/// What one bot did in a conversation.
package struct BotSession: APIModel {
    enum Ending: String, Choice {
        case completed, abandoned, handedOver
    }

    struct BotTask: APIModel {
        static let rules = ["slots": FieldRule(note: "Sensitive values are masked.")]
        let intent: String
        let description: String?
        let confidence: Double?
        let slots: [String: String]
        let isComplete: Bool

        init(_ task: Dialog.Task, of bot: Bot) {
            let own = bot[intent: task.intent]
            intent = task.intent
            description = own?.label ?? own?.description
            confidence = task.confidence
            let shown = Set((own?.slots ?? []).filter { !$0.sensitive }.map(\.name))
            slots = Dictionary(
                uniqueKeysWithValues: task.slots.map { ($0, shown.contains($0) ? $1 : Masking.placeholder) })
            isComplete = task.isComplete
        }
    }

    package static let rules = [
        "ending": FieldRule(note: "Absent until the flow has finished, like summary and wrapUpCode."),
        "reason": FieldRule(
            .choice(["requested", "notUnderstood", "intent", "failure"]), note: "Why the bot gave the conversation up."),
    ]

    let bot: String
    let flow: String
    package let startedAt: Date
    let tasks: [BotTask]
    let ending: Ending?
    let reason: String?
    let summary: String?
    let wrapUpCode: String?

    /// Tells desktops that a conversation has a new or changed summary.
    package static func signal(for conversation: String) -> Signal {
        Signal("assist", on: Hub.topic(conversation: conversation))
    }

    package var intents: [String] { tasks.map(\.intent) }

    init(_ row: Row) throws {
        bot = try row.get("bot")
        flow = try row.get("flow")
        startedAt = try row.get("started_at")
        tasks = try row.json("tasks")
        ending = try row.optional("ending").flatMap(Ending.init)
        reason = try row.optional("reason")
        summary = try row.optional("summary")
        wrapUpCode = try row.optional("code")
    }
}

/// Records one session for each bot step that a run enters.
package struct SessionStore: Sendable {
    private static let sentenceLimit = 300

    let services: Services

    /// Returns a conversation's latest sessions, oldest first.
    package func sessions(of conversation: String) async throws -> [BotSession] {
        try await services.database.query(
            "SELECT * FROM bot_sessions WHERE conversation = \(conversation) ORDER BY id DESC LIMIT 20"
        )
        .map(BotSession.init).reversed()
    }

    /// Starts a session, unless it exists, and returns its bot. Two bots take turns in exact proportion.
    func open(for request: BotRequest, _ caller: BotCaller, bots: ConfigurationStore<Bot>) async throws -> String {
        let (first, second) = (
            try await bots.document(request.bot), try await bots.document(request.challenger ?? request.bot)
        )
        return try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(caller.conversation.id, in: transaction)
            let existing = try await transaction.query(
                "SELECT bot FROM bot_sessions WHERE \(sql: key(request, caller))")
            if let row = existing.first { return try row.get("bot") }
            var (id, language) = (request.bot, first?.language)
            if let challenger = request.challenger, let second {
                let count: Int = try await transaction.query(
                    """
                    INSERT INTO bot_splits VALUES (\(request.flow), \(request.step), 1)
                    ON CONFLICT (flow, step) DO UPDATE SET sessions = bot_splits.sessions + 1 RETURNING sessions
                    """)[0].get("sessions")
                let share = request.challengerPercent
                if count * share / 100 > (count - 1) * share / 100 { (id, language) = (challenger, second.language) }
            }
            try await transaction.query(
                """
                INSERT INTO bot_sessions (conversation, lease, flow, step, bot, division, language, started_at)
                VALUES (\(caller.conversation.id), \(caller.lease), \(request.flow), \(request.step), \(id),
                    \(caller.conversation.division), \(language ?? ""), \(services.now))
                """)
            // The timer closes the session if its lease was released before this commit.
            try await services.jobs.schedule(
                SessionCloser.jobName, key: caller.conversation.id, at: services.now + SessionCloser.recheck,
                in: transaction)
            return id
        }
    }

    func record(_ turn: DialogTurn, of request: BotRequest, _ caller: BotCaller) async throws {
        let tasks = (turn.dialog.past + turn.dialog.open).map { BotSession.BotTask($0, of: turn.bot) }
        let json = String(decoding: try TandemJSON.encode(tasks), as: UTF8.self)
        let unmatched = turn.result == .unmatched ? Words.cleaned(turn.masked, limit: Self.sentenceLimit) : nil
        let isWaiting = turn.reply.outcome == .question && turn.dialog.question != .anythingElse
        // The update waits for an erasure in progress, and then finds no row.
        try await services.database.query(
            """
            WITH session AS (
                UPDATE bot_sessions SET tasks = \(json), reason = \(turn.reason?.rawValue), is_waiting = \(isWaiting)
                WHERE \(sql: key(request, caller)) RETURNING id)
            INSERT INTO bot_turns SELECT id, \(caller.turn), \(turn.result?.rawValue), \(unmatched) FROM session
            WHERE \(turn.result != nil) ON CONFLICT DO NOTHING
            """)
    }

    private func key(_ request: BotRequest, _ caller: BotCaller) -> SQL {
        "conversation = \(caller.conversation.id) AND lease = \(caller.lease) AND flow = \(request.flow) AND step = \(request.step)"
    }
}

/// Erases and exports sessions. An erased session still counts, with its intents but without texts and slots.
struct SessionData: PersonalData {
    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT DISTINCT conversation FROM bot_sessions WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        let sessions = try await transaction.query(
            """
            UPDATE bot_sessions SET conversation = NULL, summary = NULL, ending = coalesce(ending, 'abandoned'),
                tasks = (SELECT coalesce(json_agg(task::jsonb || '{"slots": {}}'), '[]') FROM json_array_elements(tasks) task)
            WHERE conversation = ANY(\(conversations)) RETURNING id
            """)
        let ids: [String] = try sessions.map { try $0.get("id") }
        try await transaction.query("UPDATE bot_turns SET unmatched = NULL WHERE session = ANY(\(ids)::bigint[])")
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "botSessions": """
            SELECT json_build_object('conversation', conversation, 'bot', bot, 'startedAt', started_at, 'tasks', tasks, 'summary', summary) AS item
            FROM bot_sessions WHERE conversation = ANY(\(conversations)) ORDER BY id LIMIT \(limit)
            """
        ]
    }
}
