import AppCore
import Database

extension Quality: RevocationSource {
    package static let revocables = [Revocable.protection]
}

extension Revocable {
    /// The key is an interaction's conversation and id. The reason can name a customer, so it travels as the address.
    /// Like an opt-out, a protection that the backup has is never removed.
    static let protection = Revocable(
        "protection", state: "SELECT to_jsonb(protection IS NOT NULL) FROM quality_interactions WHERE \(sql: isNoted)",
        address: "SELECT protection FROM quality_interactions WHERE \(sql: isNoted)",
        history: """
            SELECT conversation || ' ' || protected.id AS key, time FROM quality_interactions AS protected
            JOIN recording_audit USING (conversation) WHERE protection IS NOT NULL AND action = 'protect'
            """
    ) { lost, _, transaction in
        try await transaction.mend(
            "Protections of interactions",
            with: """
                UPDATE quality_interactions SET protection = coalesce(address, 'Protected before a restore')
                FROM (\(sql: lost)) AS noted WHERE \(sql: isNoted) AND state = 'true' AND protection IS NULL
                """)
    }

    private static let isNoted: SQL =
        "conversation = split_part(noted.key, ' ', 1) AND id::text = split_part(noted.key, ' ', 2)"
}
