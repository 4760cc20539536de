import AppCore
import Database
import Foundation
import JSONDocuments

/// The enabled identity providers that restrict passwords. With `none`, they would keep a recovered administrator out.
///
/// It works on the stored documents: the recovery command has only the database, and a broken provider may no longer
/// pass the checks of an ordinary change.
struct PasswordBans {
    struct Provider: Decodable {
        let id: String
        let name: String
        let document: JSONValue
    }

    /// Does the work of ``limitSessions(until:)`` for the providers of earlier releases.
    static let sessionMigration = """
        UPDATE sessions SET expires_at = least(expires_at, now() + interval '1 hour' * (
            SELECT min((document->>'sessionHours')::integer) FROM configuration WHERE kind = 'identity-providers'
                AND document->>'passwords' <> 'all' AND document->>'disabled' IS DISTINCT FROM 'true'))
        WHERE provider IS NULL
        """
    private static let kind = IdentityProvider.info.path

    /// A condition on `users`: any source gives them the Administrator role, or a custom role that includes it.
    static var administrators: SQL {
        """
        id IN (
            SELECT user_id FROM (SELECT user_id, roles FROM user_grants UNION ALL SELECT id, roles FROM users) held
            WHERE 'admin' = ANY(roles) OR EXISTS (
                SELECT FROM configuration
                WHERE kind = \(Role.info.path) AND id = ANY(roles) AND (document->'clusterRoles')::jsonb ? 'admin'))
        """
    }

    let transaction: Transaction

    /// Gives the open sessions that began with a password no longer than one at the provider that restricts passwords.
    func limitSessions(until end: Date) async throws {
        try await transaction.query(
            "UPDATE sessions SET expires_at = \(end) WHERE provider IS NULL AND expires_at > \(end)")
    }

    func providers() async throws -> [Provider] {
        try await transaction.query(
            """
            SELECT id, document->>'name' AS name, document FROM configuration
            WHERE kind = \(Self.kind) AND document->>'passwords' = \(PasswordPolicy.none.rawValue)
                AND document->>'disabled' IS DISTINCT FROM 'true'
            ORDER BY id
            """
        ).decode()
    }

    /// Whether `passwords: administrators` admits the user after a recovery, which copies a provider's roles for that.
    func isAdministrator(_ user: String) async throws -> Bool {
        try await !transaction.query("SELECT FROM users WHERE id = \(user) AND \(sql: Self.administrators)").isEmpty
    }

    /// Changes the providers to `passwords: administrators`, if the token is that of an administrator's recovery link.
    static func lift(forToken token: String, _ services: Services) async throws {
        let topic = ConfigurationStore<IdentityProvider>.topic
        try await services.database.transaction { transaction in
            try await transaction.lock(topic)
            let bans = PasswordBans(transaction: transaction)
            guard let link = try await PasswordLinks(services, in: transaction).find(token: token),
                link.purpose == .recovery, try await bans.isAdministrator(link.userId)
            else { return }
            for provider in try await bans.providers() {
                let changed = provider.document.setting("passwords", to: .text(PasswordPolicy.administrators.rawValue))
                let version = try await AuditLog.record(
                    kind: kind, id: provider.id, before: provider.document, after: changed, by: AccountRecovery.author,
                    at: services.now, in: transaction)
                try await transaction.query(
                    """
                    UPDATE configuration SET version = \(version), document = \(changed.encodedText)
                    WHERE kind = \(kind) AND id = \(provider.id)
                    """)
                try await Revocable.document.note(["\(kind)/\(provider.id)"], services.hub, in: transaction)
            }
        }
        services.hub.publish(Signal("changed", on: topic))
    }
}
