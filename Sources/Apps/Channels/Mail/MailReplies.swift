import AppCore
import Channels
import Database

/// The sending side of email: reading, drafts, signatures, supervisor review and sending domains.
package enum MailReplies: Feature {
    package static let name = "mailReplies"
    package static let storedData: [DataKind] = [
        .withConversation("mail_outgoing", "mail_reviews", "mail_drafts", "mail_recipients"),
        .configured("mail_signatures", "mail_keys"),
    ]
    package static let permissions: [Permission] = [.reviewMail]
    package static let usageQueries = [
        "mail-reviews": """
        SELECT FROM configuration WHERE kind = 'mailboxes' AND document #> '{sending,review,0}' IS NOT NULL
        UNION ALL SELECT FROM mail_reviews
        """
    ]
    package static let migrations = [
        """
        CREATE TABLE mail_outgoing (
            id text PRIMARY KEY,
            conversation text NOT NULL,
            number bigint NOT NULL,
            mail jsonb NOT NULL,
            UNIQUE (conversation, number)
        );
        CREATE TABLE mail_reviews (
            id text PRIMARY KEY REFERENCES mail_outgoing ON DELETE CASCADE,
            position bigint GENERATED ALWAYS AS IDENTITY,
            division text NOT NULL,
            queue text NOT NULL,
            agent text NOT NULL,
            agent_name text NOT NULL,
            text text NOT NULL,
            files jsonb NOT NULL,
            time timestamptz NOT NULL,
            state text NOT NULL DEFAULT 'pending' CHECK (state IN ('pending', 'approved', 'rejected')),
            reviewer text,
            reviewer_name text,
            comment text,
            decided_at timestamptz,
            returned_to text
        );
        CREATE INDEX ON mail_reviews (state, position);
        CREATE INDEX ON mail_reviews (returned_to);
        CREATE TABLE mail_drafts (conversation text, agent text, draft jsonb NOT NULL, PRIMARY KEY (conversation, agent));
        CREATE TABLE mail_signatures (agent text PRIMARY KEY, text text NOT NULL);
        """,
        """
        CREATE TABLE mail_keys (
            id text PRIMARY KEY, domain text NOT NULL UNIQUE, selector text NOT NULL, key text NOT NULL, record text NOT NULL);
        """,
        """
        ALTER TABLE mail_signatures ADD COLUMN html text;
        ALTER TABLE mail_outgoing ADD COLUMN signature_html text;
        CREATE TABLE mail_recipients (
            conversation text, address text, division text NOT NULL, time timestamptz NOT NULL,
            PRIMARY KEY (conversation, address));
        CREATE INDEX ON mail_recipients (division, time);
        """,
    ]

    package static func personalData(_ services: Services) -> (any PersonalData)? { MailReplyData(services: services) }

    package static func didDeleteUser(_ id: String, _ services: Services, in transaction: Transaction) async throws {
        try await ComposerStore.deleteAll(of: id, in: transaction)
    }

    package static func install(in registry: inout Registry, _ services: Services) {
        let directory = ChannelDirectory(services)
        registry.add(ConfigurationStore<SendingDomain>(services))
        registry.routes += ReadingRoutes.routes + ReviewRoutes.routes + [SendingDomain.recordRoute]
        registry.routes += ComposerRoutes(directory: directory).routes + MailSignature.routes
        registry.routes.append(MailCustomerRoute(directory: directory).route)
        if services.settings.servesDemo { registry.routes.append(SampleOutbox.route) }
        registry.jobs.append(RejectionJob(directory: directory, services: services).kind)
    }
}

extension Permission {
    static let reviewMail = Permission("mail.review", roles: [.admin, .supervisor])
}
