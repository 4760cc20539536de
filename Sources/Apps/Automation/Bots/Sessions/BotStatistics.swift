import AppCore
import Database
import JSONDocuments

/// The sessions of one bot in a period.
struct BotStatistics: APIModel {
    struct BotIntentCounts: APIModel {
        let intent: String
        let started: Int
        let completed: Int
    }

    static let rules = [
        "containmentPercent": FieldRule(note: "Of the sessions that have ended, those without a hand-over."),
        "reasons": FieldRule(note: "Hand-overs by reason. With flow, the flow itself chose to transfer."),
        "messages": FieldRule(
            note:
                "The customers' messages by what the bot made of them: intent, answer, slot, phrase, invalid or unmatched."
        ),
    ]

    static let route = Route(
        .get, "/bot-statistics", "Count the sessions of each bot", access: .permission(.readBots),
        query: QueryPeriod.fields + ["bot", "flow", "language"].map { .optional($0, .identifier) }, handler: list)

    let bot: String
    let sessions: Int
    let running: Int
    let completed: Int
    let abandoned: Int
    let handedOver: Int
    let containmentPercent: Double?
    let reasons: [String: Int]
    let messages: [String: Int]
    let wrapUpCodes: [String: Int]
    let intents: [BotIntentCounts]

    @Sendable private static func list(_ call: Call, _ user: Principal) async throws -> ItemList<BotStatistics> {
        func tally(_ key: SQL, from source: SQL = "sessions", where condition: SQL = "true") -> SQL {
            """
            (SELECT coalesce(json_object_agg(key, count), '{}') FROM (
                SELECT \(sql: key) AS key, count(*) FROM \(sql: source) WHERE bot = own.bot AND \(sql: condition) GROUP BY 1) counted)
            """
        }
        let rows = try await call.services.database.query(
            """
            WITH sessions AS (
                SELECT id, bot, tasks, reason, ending, code FROM bot_sessions
                WHERE \(sql: try QueryPeriod(call).condition) AND bot = coalesce(\(call.query["bot"]), bot)
                    AND flow = coalesce(\(call.query["flow"]), flow) AND language = coalesce(\(call.query["language"]), language)
                    AND (\(user.seesAllDivisions) OR division = ANY(\(user.divisions))))
            SELECT json_build_object(
                'bot', bot, 'sessions', count(*), 'running', count(*) - count(ending),
                'completed', count(*) FILTER (WHERE ending = 'completed'), 'abandoned', count(*) FILTER (WHERE ending = 'abandoned'),
                'handedOver', count(*) FILTER (WHERE ending = 'handedOver'),
                'containmentPercent', round(100.0 * count(*) FILTER (WHERE ending <> 'handedOver') / nullif(count(ending), 0), 1),
                'reasons', \(sql: tally("coalesce(reason, 'flow')", where: "ending = 'handedOver'")),
                'messages', \(sql: tally("result", from: "sessions JOIN bot_turns ON session = id")),
                'wrapUpCodes', \(sql: tally("code", where: "code IS NOT NULL")),
                'intents', ARRAY(
                    SELECT json_build_object('intent', task ->> 'intent', 'started', count(*),
                        'completed', count(*) FILTER (WHERE task ->> 'isComplete' = 'true'))
                    FROM sessions, json_array_elements(tasks) task WHERE bot = own.bot
                    GROUP BY task ->> 'intent' ORDER BY count(*) DESC, task ->> 'intent')) AS item
            FROM sessions own GROUP BY bot ORDER BY bot
            """)
        return ItemList(try rows.map { try $0.json("item") })
    }
}
