import AppCore
import Database

extension Channels: RevocationSource {
    package static let revocables: [Revocable] = [.optOut, .withdrawnConsent]
}

extension Revocable {
    /// The key is an entry's id. An opt-in or a deletion only cancels an opt-out of the lost period.
    static let optOut = Revocable(
        "opt-out",
        state: """
            SELECT jsonb_build_object('channel', channel, 'source', source, 'time', time) FROM consents
            WHERE id = noted.key AND consents.state <> 'optedIn'
            """, address: "SELECT consents.address FROM consents WHERE id = noted.key AND consents.state <> 'optedIn'",
        history: "SELECT id AS key, time FROM consents WHERE state <> 'optedIn'"
    ) { lost, _, transaction in
        try await transaction.mend(
            "Opt-outs",
            with: """
                INSERT INTO consents AS old (id, channel, address, state, source, time)
                SELECT key, state->>'channel', address, 'optedOut', state->>'source', (state->>'time')::timestamptz
                FROM (\(sql: lost)) AS lost WHERE state IS NOT NULL
                ON CONFLICT (id) DO UPDATE SET state = excluded.state, source = excluded.source, time = excluded.time
                WHERE old.state = 'optedIn'
                """)
    }

    /// The key is a record's fingerprint. The state has the fields that an erasure leaves.
    static let withdrawnConsent = Revocable(
        "withdrawn-consent",
        state: """
            SELECT to_jsonb(record) - ARRAY['id', 'address', 'given_by', 'source', 'evidence', 'conversation']
            FROM consent_records AS record WHERE fingerprint = noted.key
            """, address: "SELECT consent_records.address FROM consent_records WHERE fingerprint = noted.key",
        history: "SELECT fingerprint AS key, recorded_at AS time FROM consent_records WHERE action <> 'granted'"
    ) { lost, _, transaction in
        try await transaction.mend(
            "Withdrawals of consent",
            with: """
                INSERT INTO consent_records
                    (fingerprint, key, channel, address, purpose, action, time, recorded_by, recorded_at)
                SELECT fingerprint, record.key, channel, lost.address, purpose, action, time, recorded_by, recorded_at
                FROM (\(sql: lost)) AS lost, jsonb_populate_record(NULL::consent_records, state) AS record
                WHERE state IS NOT NULL ON CONFLICT DO NOTHING
                """)
    }
}
