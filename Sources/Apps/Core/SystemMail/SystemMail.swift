import AppCore
import Database

/// Emails that users have asked for, and their alerts by email.
package enum SystemMail: Feature {
    package static let name = "systemMail"
    package static let storedData: [DataKind] = [
        .working.tables("system_emails", bound: "30 days"), .configured("system_email_stops", "alert_subscriptions"),
    ]
    /// A restored row could send its email again.
    package static let progressTables = ["system_emails"]
    package static let migrations = [
        """
        CREATE TABLE system_emails (
            id text PRIMARY KEY,
            number bigint GENERATED ALWAYS AS IDENTITY,
            topic text NOT NULL,
            title text NOT NULL,
            owner text NOT NULL,
            page text NOT NULL,
            recipient text NOT NULL,
            subject text NOT NULL,
            is_test boolean NOT NULL,
            state text NOT NULL DEFAULT 'waiting',
            attempts integer NOT NULL DEFAULT 0,
            reason text,
            created_at timestamptz NOT NULL,
            retry_at timestamptz
        );
        CREATE INDEX system_emails_by_owner ON system_emails (owner, number);
        CREATE INDEX system_emails_by_topic ON system_emails (topic, created_at);
        CREATE TABLE system_email_stops (topic text, recipient text, PRIMARY KEY (topic, recipient));
        CREATE TABLE alert_subscriptions (
            id text PRIMARY KEY, settings json NOT NULL, digest json, checked_at timestamptz NOT NULL,
            revision bigint NOT NULL DEFAULT 0
        );
        """
    ]

    /// Recipients are staff and their partners, not customers.
    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any RevocationSource.Type).self, by: Self.self)
    }

    package static func didDeleteUser(_ id: String, _ services: Services, in transaction: Transaction) async throws {
        try await AlertSubscriptions(services: services).delete(id, in: transaction)
        try await Outbox(services).forget(user: id, in: transaction)
    }

    package static func install(in registry: inout Registry, _ services: Services) {
        let alerts = AlertEmails(services: services)
        registry.routes += EmailRoutes(alerts: alerts).routes + StopLink.routes
        registry.jobs += alerts.jobs + [Outbox(services).expiryJob]
        registry.startupJobs += [AlertEmails.collectionJob, Outbox.expiryName]
    }
}
