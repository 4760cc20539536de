import AppCore
import Database

extension Accounts: RevocationSource {
    package static let revocables: [Revocable] = [.user, .secondFactors, .clientSecret, .session, .token]
}

extension Revocable {
    static let user = Revocable(
        "user", state: RestoredUsers.state, history: audited("kind = 'users' AND before IS NOT NULL")
    ) { lost, services, transaction in
        try await RestoredUsers(services, in: transaction).reapply(lost)
    }

    /// The key is a user's id. A factor that was added returns too, because it ends sign-in by password alone.
    static let secondFactors = Revocable(
        "factors",
        state: """
            jsonb_build_object(
                'factors', ARRAY(SELECT to_jsonb(factor) FROM second_factors AS factor WHERE user_id = noted.key),
                'codes', ARRAY(SELECT digest FROM recovery_codes WHERE user_id = noted.key))
            """, history: audited("kind = 'second-factors'")
    ) { lost, _, transaction in
        let known: SQL = "SELECT key, state FROM (\(sql: lost)) AS lost JOIN users ON id = key"
        for table in ["second_factors", "recovery_codes"] {
            try await transaction.query(
                "DELETE FROM \(identifier: table) USING (\(sql: known)) AS known WHERE user_id = key")
        }
        try await transaction.query(
            """
            INSERT INTO second_factors SELECT factor.* FROM (\(sql: known)) AS known,
                jsonb_populate_recordset(NULL::second_factors, state->'factors') AS factor ON CONFLICT DO NOTHING
            """)
        try await transaction.query(
            """
            INSERT INTO recovery_codes
            SELECT key, jsonb_array_elements_text(state->'codes') FROM (\(sql: known)) AS known
            """)
        return try await transaction.query(known).map {
            RepairFinding(.mended, "The user \(try $0.get("key", as: String.self)) has their newest second factors.")
        }
    }

    static let clientSecret = Revocable(
        "client-secret",
        history: """
            SELECT before->>'id' AS key, time FROM \(sql: AuditLog.table)
            WHERE kind = 'client-secrets' AND before->>'id' IS NOT NULL AND after IS NULL
            """
    ) { lost, _, transaction in
        try await transaction.mend(
            "Deletions of client secrets",
            with: "DELETE FROM client_secrets USING (\(sql: lost)) AS lost WHERE id = key"
        )
    }

    static let session = Revocable("session") { lost, _, transaction in
        try await transaction.mend(
            "Sign-outs", with: "DELETE FROM sessions USING (\(sql: lost)) AS lost WHERE id = key")
    }

    static let token = Revocable(
        "token", state: "SELECT to_jsonb(expires_at) FROM revoked_tokens WHERE id = noted.key"
    ) { lost, _, transaction in
        try await transaction.mend(
            "Revocations of access tokens",
            with: """
                INSERT INTO revoked_tokens SELECT key, (state #>> '{}')::timestamptz FROM (\(sql: lost)) AS lost
                WHERE state IS NOT NULL ON CONFLICT DO NOTHING
                """)
    }

    private static func audited(_ condition: SQL) -> SQL {
        "SELECT document_id AS key, time FROM \(sql: AuditLog.table) WHERE \(sql: condition)"
    }
}

extension Sessions {
    /// Deletes sessions so that lost writes cannot revive them, and returns their ids.
    @discardableResult
    static func delete(
        where condition: SQL, _ services: Services, in database: any SQLExecutor
    ) async throws -> [String] {
        try await Revocable.session.note(
            after: "DELETE FROM sessions WHERE \(sql: condition) RETURNING id AS key", services.hub, in: database)
    }
}
