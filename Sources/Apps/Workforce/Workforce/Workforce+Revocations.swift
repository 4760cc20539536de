import AppCore
import Database

extension Workforce: RevocationSource {
    package static let revocables = [Revocable.calendarLink]
}

extension Revocable {
    /// The key is an agent, and the state the hash of their newest link.
    static let calendarLink = Revocable(
        "calendar-link", state: "SELECT to_jsonb(calendar_token) FROM agent_settings WHERE agent = noted.key"
    ) { lost, _, transaction in
        try await transaction.mend(
            "Changes of calendar links",
            with: """
                UPDATE agent_settings SET calendar_token = state #>> '{}' FROM (\(sql: lost)) AS noted
                WHERE agent = noted.key AND calendar_token IS DISTINCT FROM state #>> '{}'
                """)
    }
}
