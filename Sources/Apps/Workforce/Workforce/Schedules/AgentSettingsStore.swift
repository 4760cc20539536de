import AppCore
import Database

/// What an agent would like. The scheduler follows it where that costs next to nothing.
struct ShiftPreferences: APIModel {
    static let rules = ["daysOff": FieldRule(count: 0...7, unique: "")]
    let daysOff: [Weekday]?
    let earliestStart: ClockTime?
    let latestEnd: ClockTime?
}

/// The table `agent_settings`.
struct AgentSettingsStore {
    struct AgentSettings: Decodable {
        let agent: String
        let preferences: ShiftPreferences
        let hasCalendarLink: Bool
    }

    let database: any SQLExecutor

    func settings(of agent: String) async throws -> AgentSettings? {
        try await rows(of: [agent]).first?.decode(AgentSettings.self)
    }

    func preferences(of agents: [String], _ services: Services) async throws -> [String: ShiftPreferences] {
        try await rows(of: agents).decodeReadable(AgentSettings.self, key: "agent", services).reduce(into: [:]) {
            $0[$1.agent] = $1.preferences
        }
    }

    func agent(withCalendarToken hash: String) async throws -> String? {
        try await database.query("SELECT agent FROM agent_settings WHERE calendar_token = \(hash)").first?.get("agent")
    }

    func setPreferences(_ preferences: ShiftPreferences, of agent: String) async throws {
        try await database.query(
            """
            INSERT INTO agent_settings VALUES (\(agent), \(preferences.jsonText()))
            ON CONFLICT (agent) DO UPDATE SET preferences = excluded.preferences
            """
        )
    }

    /// Nil stops the link. Call it in a transaction.
    func setCalendarToken(hash: String?, of agent: String, _ hub: Hub) async throws {
        try await database.query(
            """
            INSERT INTO agent_settings VALUES (\(agent), '{}', \(hash))
            ON CONFLICT (agent) DO UPDATE SET calendar_token = excluded.calendar_token
            """
        )
        try await Revocable.calendarLink.note([agent], hub, in: database)
    }

    func delete(of agent: String) async throws {
        try await database.query("DELETE FROM agent_settings WHERE agent = \(agent)")
    }

    private func rows(of agents: [String]) async throws -> [Row] {
        try await database.query(
            """
            SELECT agent, preferences, calendar_token IS NOT NULL AS has_calendar_link FROM agent_settings
            WHERE agent = ANY(\(agents))
            """
        )
    }
}
