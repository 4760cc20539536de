import AppCore
import Database

extension CustomerSearch: RevocationSource {
    package static let revocables = [Revocable.mention]
}

extension Revocable {
    /// An entry that awaits an officer's decision. The search cannot be repeated, because the addresses are erased.
    static let mention = Revocable(
        "mention",
        state: """
            SELECT to_jsonb(entry) - 'id' FROM erasure_mentions AS entry
            WHERE kind = split_part(noted.key, ' ', 1) AND item = split_part(noted.key, ' ', 2)
                AND erasure = split_part(noted.key, ' ', 3)
            """, history: "SELECT \(sql: mentionKey) AS key, found_at AS time FROM erasure_mentions"
    ) { lost, services, transaction in
        let count = try await transaction.query(
            """
            INSERT INTO erasure_mentions (erasure, kind, item, digest, position, found_at)
            SELECT erasure, kind, item, digest, entry.position, found_at
            FROM (\(sql: lost)) AS noted, jsonb_populate_record(NULL::erasure_mentions, state) AS entry
            WHERE state IS NOT NULL ORDER BY found_at ON CONFLICT DO NOTHING RETURNING 1
            """
        ).count
        guard count > 0 else { return [] }
        try await MentionStore(services: services).announce(count, in: transaction)
        return [RepairFinding(.mended, "Mentions of erased customers that await a decision again: \(count).")]
    }

    /// An expression for the key of a row.
    static let mentionKey: SQL = "concat_ws(' ', kind, item, erasure)"
}
