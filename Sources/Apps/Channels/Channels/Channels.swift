import AppCore
import Bots
import Desktop
import FlowEngine
import FlowRuns
import MessageStore
import Reporting
import TandemSDK

/// Receiving, sending, consent and health for every ``ChannelAccount``.
package enum Channels: ServiceLineSource, AfterAgentChannel, ConsentFeature {
    package static let name = "channels"
    package static let permissions: [Permission] = [
        .manageChannels, .useChannels, .listChannels, .deliverMessages, .manageConsents, .reviewConsents,
        .readConsents, .recordConsents, .readConsentPurposes,
    ]
    /// Only the previous release uses `channel_failures`.
    package static let transientTables = ["channel_failures", "channel_requests", "channel_waiters"]
    package static let usageQueries = ["consents": "SELECT FROM consents"]
    package static let migrations = [
        """
        CREATE TABLE channel_threads (
            id text PRIMARY KEY,
            account text NOT NULL,
            channel text NOT NULL,
            key text NOT NULL,
            address text NOT NULL,
            name text,
            conversation text,
            received_at timestamptz,
            used_at timestamptz NOT NULL
        );
        CREATE INDEX ON channel_threads (conversation);
        CREATE INDEX ON channel_threads (address);
        CREATE TABLE channel_conversations (
            conversation text PRIMARY KEY,
            thread text NOT NULL REFERENCES channel_threads
        );
        CREATE INDEX ON channel_conversations (thread);
        CREATE TABLE channel_incoming (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            account text NOT NULL,
            external_id text NOT NULL,
            thread text NOT NULL REFERENCES channel_threads ON DELETE CASCADE,
            reference text NOT NULL,
            is_public boolean NOT NULL,
            details jsonb NOT NULL,
            content text,
            response text,
            conversation text REFERENCES channel_conversations ON DELETE CASCADE,
            number bigint,
            time timestamptz NOT NULL,
            UNIQUE (account, external_id)
        );
        CREATE INDEX ON channel_incoming (thread, id);
        CREATE INDEX ON channel_incoming (reference);
        CREATE INDEX ON channel_incoming (conversation);
        CREATE INDEX ON channel_incoming (time);
        CREATE INDEX ON channel_incoming (account) WHERE content IS NOT NULL;
        CREATE TABLE channel_erased (account text, external_id text, time timestamptz NOT NULL, PRIMARY KEY (account, external_id));
        CREATE TABLE channel_replies (
            conversation text NOT NULL REFERENCES channel_conversations ON DELETE CASCADE,
            agent text NOT NULL,
            client_id text NOT NULL,
            fingerprint text NOT NULL,
            options jsonb NOT NULL,
            time timestamptz NOT NULL,
            number bigint,
            PRIMARY KEY (conversation, agent, client_id)
        );
        CREATE TABLE channel_outgoing (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            token uuid NOT NULL DEFAULT gen_random_uuid(),
            thread text NOT NULL REFERENCES channel_threads ON DELETE CASCADE,
            conversation text REFERENCES channel_conversations ON DELETE CASCADE,
            number bigint,
            text text,
            is_public boolean,
            parts integer NOT NULL DEFAULT 0,
            state text NOT NULL DEFAULT 'pending' CHECK (state IN ('pending', 'sent', 'failed')),
            attempts integer NOT NULL DEFAULT 0,
            retry_at timestamptz,
            failing_since timestamptz,
            time timestamptz NOT NULL,
            UNIQUE (conversation, number)
        );
        CREATE INDEX ON channel_outgoing (thread, id);
        CREATE INDEX ON channel_outgoing (time);
        CREATE INDEX ON channel_outgoing (thread) WHERE state = 'pending';
        CREATE TABLE channel_parts (
            outgoing bigint NOT NULL REFERENCES channel_outgoing ON DELETE CASCADE,
            part integer NOT NULL,
            account text NOT NULL,
            external_id text,
            is_delivered boolean NOT NULL DEFAULT false,
            PRIMARY KEY (outgoing, part)
        );
        CREATE INDEX ON channel_parts (external_id);
        CREATE TABLE channel_receipts (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            account text NOT NULL,
            external_id text NOT NULL,
            state text NOT NULL,
            reason text,
            time timestamptz NOT NULL
        );
        CREATE TABLE channel_state (account text, name text, value text NOT NULL, PRIMARY KEY (account, name));
        CREATE TABLE channel_failures (
            account text,
            activity text,
            reason text NOT NULL,
            since timestamptz NOT NULL,
            count bigint NOT NULL,
            PRIMARY KEY (account, activity)
        );
        CREATE TABLE consents (
            id text PRIMARY KEY,
            channel text NOT NULL,
            address text,
            state text NOT NULL,
            source text NOT NULL,
            time timestamptz NOT NULL
        );
        CREATE INDEX ON consents (address);
        """,
        """
        ALTER TABLE channel_outgoing ADD COLUMN is_notice boolean NOT NULL DEFAULT false;
        CREATE TABLE channel_notices (
            conversation text PRIMARY KEY REFERENCES channel_conversations ON DELETE CASCADE,
            thread text NOT NULL,
            key text NOT NULL,
            queue text NOT NULL,
            time timestamptz NOT NULL,
            reply_until timestamptz NOT NULL
        );
        CREATE INDEX ON channel_notices (thread, time);
        """,
        "ALTER TABLE channel_incoming ADD COLUMN unreadable_content text;",
        ConsentReviews.schema,
        "ALTER TABLE channel_conversations ADD COLUMN service_line text;",
        "ALTER TABLE channel_incoming ADD COLUMN trace_id text;",
        "ALTER TABLE channel_outgoing ADD COLUMN trace_id text;",
        "ALTER TABLE channel_outgoing ADD COLUMN started_at timestamptz;",
        "ALTER TABLE consents ADD COLUMN renewed_at timestamptz, ADD COLUMN renewed_by text;",
        "ALTER TABLE channel_threads ADD COLUMN card_trail text;",
        """
        ALTER TABLE channel_outgoing ADD COLUMN wait_reason text, ADD COLUMN is_returned boolean NOT NULL DEFAULT false;
        ALTER TABLE channel_receipts ADD COLUMN is_block boolean NOT NULL DEFAULT false;
        """,
        SendingQueue.schema,
        MissingFiles.schema,
        "ALTER TABLE channel_parts ADD COLUMN relay_id text;",
        """
        CREATE INDEX CONCURRENTLY IF NOT EXISTS channel_parts_by_relay_id ON channel_parts (relay_id)
        WHERE relay_id IS NOT NULL
        """,
        MessageMarks.schema,
        SenderAlias.schema,
        SenderAlias.index,
        """
        ALTER TABLE channel_outgoing ADD COLUMN returned_parts integer[] NOT NULL DEFAULT '{}',
            ADD COLUMN retried_parts integer[] NOT NULL DEFAULT '{}';
        ALTER TABLE channel_parts ADD COLUMN sent_at timestamptz;
        ALTER TABLE channel_receipts ADD COLUMN is_passing boolean NOT NULL DEFAULT false;
        """,
        ConsentRecords.schema,
        "ALTER TABLE channel_outgoing ADD COLUMN open_attempts integer NOT NULL DEFAULT 0;",
        AutomaticResponses.columns,
        "DELETE FROM jobs WHERE kind IN ('channels.copyOptOut', 'channels.restoreOptOuts');",
        "CREATE INDEX CONCURRENTLY IF NOT EXISTS channel_incoming_by_number ON channel_incoming (conversation, number)",
        "CREATE INDEX CONCURRENTLY IF NOT EXISTS channel_replies_by_number ON channel_replies (conversation, number)",
        """
        CREATE INDEX CONCURRENTLY IF NOT EXISTS channel_incoming_waiting ON channel_incoming (thread, id)
        WHERE content IS NOT NULL
        """,
    ]

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any RollbackRepair.Type).self, by: Self.self)
        declarations.provide((any RevocationSource.Type).self, by: Self.self)
        declarations.provide((any OverviewSource.Type).self, by: ReplyRoutes.self)
        declarations.provide((any ServiceLineSource.Type).self, by: Self.self)
        declarations.provide((any ConversationTextSource.Type).self, by: Self.self)
        declarations.provide((any MessageContextSource.Type).self, by: ContextReader.self)
        declarations.provide((any AfterAgentChannel.Type).self, by: Self.self)
        declarations.provide((any ConsentFeature.Type).self, by: Self.self)
    }

    package static func perform(
        _ request: ConsentRequest, for flow: FlowProgram, in conversation: String, key: String, _ services: Services
    ) async throws -> FlowResult {
        try await ConsentActions(services).perform(request, for: flow, in: conversation, key: key)
    }

    package static func canContinue(_ conversation: Conversation, _ services: Services) async throws -> Bool {
        guard let (linked, context) = try await ChannelDirectory(services).conversation(conversation.id) else {
            return false
        }
        return try await SendGate(conversation: linked, context: context).admitsAutomaticText()
    }

    package static func serviceLines(of conversations: [String], _ services: Services) async throws -> [String: String]
    {
        try await ChannelConversation.serviceLines(of: conversations, services)
    }

    package static func personalData(_ services: Services) -> (any PersonalData)? { ChannelData(services: services) }

    package static func install(in registry: inout Registry, _ services: Services) {
        let directory = ChannelDirectory(services)
        for kind in directory.kinds { kind.register(&registry) }
        registry.routes += AccountRoutes(directory: directory).routes + ConsentReviewRoutes.routes
        registry.routes += ReplyRoutes(directory: directory).routes + ConsentRoutes(directory: directory).routes
        registry.add(ConfigurationStore<ConsentPurpose>(services))
        registry.routes += ConsentRecordRoutes(actions: ConsentActions(services)).routes
        registry.routes += [
            InboundRoute(directory: directory).route, StartRoute(directory: directory).route, FileLink.route,
        ]
        registry.jobs += [
            ReceiveJob(directory: directory, flows: FlowChannel(services)).kind, PollJob(directory: directory).kind,
            OpeningJob(directory: directory).kind, SendJob(directory: directory).kind,
            ReceiptJob(directory: directory).kind, FailedReplyJob(directory: directory).kind,
            FileJob(directory: directory).kind, AliasJob(directory: directory).kind, MarkJob(directory: directory).kind,
            RecoveryJob(directory: directory).kind,
        ]
        registry.feedConsumers.append(SendConsumer(services: services))
        registry.feedConsumers.append(FailedReplyConsumer(services: services))
        let monitor = BacklogMonitor(directory: directory)
        registry.backgroundTasks.append(monitor.run)
        services.metrics.register(monitor.metrics)
        ChannelChecks(services: services).register()
    }
}

extension Permission {
    package static let manageChannels = Permission("channels.manage", roles: [.admin])
    static let listChannels = Permission("channels.list", roles: [.admin], extraRoles: [.qualityAdmin])
    static let useChannels = Permission(
        "channels.use", roles: [.admin, .supervisor, .agent, .integration], isEmbeddable: true)
    static let deliverMessages = Permission("channels.deliver", roles: [.admin, .integration])
    static let reviewConsents = Permission("consents.review", roles: [.admin, .supervisor])
    static let manageConsents = Permission("consents.manage", roles: [.admin])
    package static let readConsents = Permission(
        "consents.read", roles: [.admin, .supervisor, .integration, .compliance])
    package static let recordConsents = Permission("consents.record", roles: [.admin, .integration, .compliance])
    static let readConsentPurposes = Permission(
        "consentPurposes.read", roles: [.admin, .supervisor, .reporting, .integration, .compliance, .rulesAuthor])
}
