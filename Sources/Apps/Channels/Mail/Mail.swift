import Alerts
import AppCore
import Channels
import Database
import MessageStore

/// Mailboxes and the mail that they receive.
package enum Mail: ChannelFeature {
    package static let name = "mail"
    package static let accountKinds: [any ChannelAccount.Type] = [Mailbox.self]
    package static let permissions: [Permission] = [.reviewFilteredMail]
    /// They can have rows without a mailbox.
    package static let automaticTables = ["mail_addresses", "mail_cursors", "mail_grants"]
    package static let migrations = [
        """
        CREATE TABLE mail_addresses (address text PRIMARY KEY, mailbox text NOT NULL);
        CREATE TABLE mail_cursors (
            mailbox text PRIMARY KEY,
            source text NOT NULL,
            since timestamptz NOT NULL,
            validity bigint NOT NULL DEFAULT -1,
            first_new bigint NOT NULL DEFAULT 0,
            last bigint NOT NULL DEFAULT 0,
            failures integer NOT NULL DEFAULT 0
        );
        CREATE TABLE mail_spool (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            lane integer NOT NULL,
            mailbox text NOT NULL,
            content text NOT NULL,
            crashes integer NOT NULL DEFAULT 0
        );
        CREATE INDEX ON mail_spool (lane, id);
        CREATE TABLE mail_filtered (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            mailbox text NOT NULL,
            fingerprint text NOT NULL,
            division text,
            reason text NOT NULL,
            sender text,
            sender_name text,
            subject text NOT NULL,
            party text,
            customer text,
            file text NOT NULL,
            time timestamptz NOT NULL,
            UNIQUE (mailbox, fingerprint)
        );
        CREATE INDEX ON mail_filtered (party);
        CREATE INDEX ON mail_filtered (customer);
        """,
        // The default serves existing rows, and instances of a release without the column.
        """
        ALTER TABLE mail_spool ADD COLUMN accepted_at timestamptz NOT NULL DEFAULT now(),
            ADD COLUMN retry_at timestamptz, ADD COLUMN reference text;
        CREATE INDEX ON mail_spool (lane, retry_at NULLS FIRST, id);
        CREATE INDEX ON mail_spool (reference) WHERE reference IS NOT NULL;
        """,
        "ALTER TABLE mail_spool ADD COLUMN trace_id text;",
        "CREATE INDEX CONCURRENTLY IF NOT EXISTS mail_filtered_by_file ON mail_filtered (file)",
        PartyBackfill.migration,
        """
        CREATE INDEX CONCURRENTLY IF NOT EXISTS mail_filtered_party_due ON mail_filtered (party_due)
        WHERE party_due IS NOT NULL
        """,
        """
        ALTER TABLE mail_cursors ADD COLUMN postponed jsonb NOT NULL DEFAULT '[]',
            ADD COLUMN parsing jsonb NOT NULL DEFAULT '[]';
        """,
        GrantStore.migration, GraphCursor.migration, GraphCursor.reviewMigration,
    ]

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any FileKeeper.Type).self, by: Self.self)
        declarations.provide((any ChannelFeature.Type).self, by: Self.self)
        declarations.provide((any AlertMailer.Type).self, by: Self.self)
        declarations.provide((any StaffMailer.Type).self, by: Self.self)
        declarations.provide((any CustomerMailer.Type).self, by: Self.self)
        declarations.provide((any RecipientSource.Type).self, by: Self.self)
    }

    package static func personalData(_ services: Services) -> (any PersonalData)? {
        FilteredMailData(services: services)
    }

    package static func didDeleteUser(_ id: String, _ services: Services, in transaction: Transaction) async throws {
        try await GrantStore.deleteUnsaved(of: id, in: transaction)
    }

    package static func backlogs(_ services: Services) async throws -> [String: ChannelBacklog] {
        try await ChannelBacklog.read(
            """
            SELECT \(Mailbox.info.path)::text || '/' || mailbox AS account, count(*), min(accepted_at)
            FROM mail_spool GROUP BY mailbox
            """, in: services.database)
    }

    package static func heldMessages(_ services: Services) async throws -> [String] {
        try await services.database.query("SELECT id FROM mail_reviews WHERE state = 'pending'")
            .map { try $0.get("id") }
    }

    package static func install(in registry: inout Registry, _ services: Services) async throws {
        let intake = MailIntake(services)
        let directory = MailboxDirectory(services)
        let spool = MailSpool(directory: directory, intake: intake)
        let job = SpoolJob(directory: directory, intake: intake)
        registry.jobs += [job.kind, FilteredFolder(services: services).upkeep, PartyBackfill(services: services).job]
        registry.startupJobs.append(PartyBackfill.name)
        registry.routes += FilteredMailRoutes(directory: directory, intake: intake).routes + MailboxConsentRoutes.routes
        registry.routes.append(MailboxTestRoute.route)
        registry.essentialTasks.append(try await MailListeners(spool, services).run)
        registry.backgroundTasks.append(spool.scheduleJobs)
        services.metrics.register { await job.metrics() }
    }
}

extension Permission {
    static let reviewFilteredMail = Permission("mail.filtered", roles: [.admin, .supervisor])
}
