import AppCore
import Database

extension SessionStore {
    struct Filter {
        let period: QueryPeriod
        let bot: String?
        let flow: String?
        let language: String?
    }

    /// Counts the sessions of each bot.
    func statistics(matching filter: Filter, for user: Principal) async throws -> [BotStatistics] {
        func tally(_ key: SQL, from source: SQL = "sessions", where condition: SQL = "true") -> SQL {
            """
            (SELECT coalesce(json_object_agg(key, count), '{}') FROM (
                SELECT \(sql: key) AS key, count(*) FROM \(sql: source) WHERE bot = own.bot AND \(sql: condition)
                GROUP BY 1) counted)
            """
        }
        let rows = try await services.database.query(
            """
            WITH sessions AS (
                SELECT id, bot, tasks, reason, ending, code FROM bot_sessions
                WHERE \(sql: filter.period.condition) AND bot = coalesce(\(filter.bot), bot)
                    AND flow = coalesce(\(filter.flow), flow) AND language = coalesce(\(filter.language), language)
                    AND (\(user.seesAllDivisions) OR division = ANY(\(user.divisions))))
            SELECT json_build_object(
                'bot', bot, 'sessions', count(*), 'running', count(*) - count(ending),
                'completed', count(*) FILTER (WHERE ending = 'completed'), 'abandoned',
                count(*) FILTER (WHERE ending = 'abandoned'),
                'handedOver', count(*) FILTER (WHERE ending = 'handedOver'),
                'containmentPercent', round(100.0 * count(*) FILTER (WHERE ending <> 'handedOver') /
                nullif(count(ending), 0), 1),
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
        return try rows.map { try $0.decode("item") }
    }
}
