import AppCore
import Database

extension SystemMail: RevocationSource {
    package static let revocables = [Revocable.emailStop]
}

extension Revocable {
    /// The key is a topic and a recipient. The state is true unless the recipient has resumed the emails.
    static let emailStop = Revocable(
        "email-stop",
        state: "SELECT 'true'::jsonb FROM system_email_stops WHERE topic || ' ' || recipient = noted.key"
    ) { lost, _, transaction in
        try await transaction.mend(
            "Stops of emailed reports and alerts",
            with: """
                INSERT INTO system_email_stops SELECT split_part(key, ' ', 1), substr(key, strpos(key, ' ') + 1)
                FROM (\(sql: lost)) AS noted WHERE state IS NOT NULL ON CONFLICT DO NOTHING
                """)
    }
}
