import AppCore
import CustomerSearch
import Database
import MessageStore

/// The search of conversations, and the list of an agent's recent ones.
package enum ConversationSearch: ConversationTextObserver {
    package static let name = "conversationSearch"
    package static let permissions: [Permission] = [.readSearchAudit]
    package static let transientTables = ["search_conversations", "search_queue", "search_scan"]
    package static let storedData: [DataKind] = [
        .withConversation("search_conversations"),
        .journeys.sweeping(IndexStore.expiredMessages),
        .working.tables("search_queue", bound: "Until the conversation is indexed")
            .tables("search_scan", bound: "One row"),
        DataKind(
            "search-audit", "Search audit", "Who searched, and which conversations they were shown.",
            period: .init(730, minimum: 90)
        ).expiring(
            ExpiryRule("search_audit", heldBy: [.condition { "conversations && \($0.conversations)::text[]" }]) {
                "time < \($0)"
            }),
    ]
    package static let migrations = [
        """
        CREATE TABLE search_conversations (
            conversation text COLLATE "C" PRIMARY KEY,
            sort_key bigint NOT NULL,
            division text NOT NULL,
            queue text NOT NULL,
            media text NOT NULL,
            channel text,
            state text NOT NULL,
            agents text[] NOT NULL,
            subject text,
            customer json,
            has_gap boolean NOT NULL,
            is_shortened boolean NOT NULL,
            passages json NOT NULL,
            words text NOT NULL,
            terms text[] COLLATE "C" NOT NULL
        );
        CREATE INDEX search_conversations_by_key ON search_conversations (sort_key);
        CREATE INDEX search_conversations_with_gaps ON search_conversations (division) WHERE has_gap;
        CREATE INDEX search_conversations_by_term ON search_conversations USING gin (terms)
            WITH (gin_pending_list_limit = 512);
        CREATE TABLE search_queue (
            conversation text COLLATE "C" PRIMARY KEY,
            division text,
            revision uuid NOT NULL DEFAULT gen_random_uuid(),
            is_backlog boolean NOT NULL,
            due_at timestamptz NOT NULL,
            failures integer NOT NULL DEFAULT 0
        );
        CREATE INDEX search_queue_by_turn ON search_queue (is_backlog, due_at);
        CREATE INDEX search_queue_failures ON search_queue (conversation) WHERE failures > 0;
        -- No row before a scan, its position during one, and NULL afterwards.
        CREATE TABLE search_scan (position text);
        CREATE TABLE search_audit (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            time timestamptz NOT NULL,
            author text NOT NULL,
            filters text[] NOT NULL,
            conversations text[] NOT NULL,
            divisions text[] NOT NULL
        );
        CREATE INDEX search_audit_by_time ON search_audit (time);
        CREATE INDEX search_audit_by_conversation ON search_audit USING gin (conversations);
        """,
        """
        ALTER TABLE search_conversations ADD COLUMN oldest_message timestamptz, ADD COLUMN expired_before timestamptz;
        DELETE FROM search_scan;
        """,
        "CREATE INDEX CONCURRENTLY IF NOT EXISTS search_conversations_by_age ON search_conversations (oldest_message)",
        """
        CREATE INDEX CONCURRENTLY IF NOT EXISTS search_conversations_outdated ON search_conversations (conversation)
        WHERE \(IndexScan.isOutdated)
        """,
        """
        CREATE INDEX CONCURRENTLY IF NOT EXISTS search_conversations_headless ON search_conversations (conversation)
        WHERE \(EntryHeader.isMissing)
        """,
        // An earlier release's size limit deleted messages without an event, so every entry is read again.
        "DELETE FROM search_scan",
    ]

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any ConversationTextObserver.Type).self, by: Self.self)
        declarations.provide((any MentionSource.Type).self, by: ConversationMentions.self)
        declarations.provide((any SearchAuditor.Type).self, by: SearchAudit.self)
    }

    package static func personalData(_ services: Services) -> (any PersonalData)? { SearchData(services: services) }

    package static func didChangeText(
        of conversation: String, isRemoved: Bool, _ services: Services, in transaction: Transaction
    ) async throws {
        try await IndexQueue(services, in: transaction).add([.init(conversation, dueAt: services.now)])
        if isRemoved { try await IndexStore(services, in: transaction).delete([conversation]) }
    }

    package static func install(in registry: inout Registry, _ services: Services) {
        registry.routes += SearchRoutes.routes
        registry.feedConsumers.append(SearchConsumer(services: services))
        registry.backgroundTasks.append { await Indexer(services: services).run() }
        registry.startupSteps.append { try await IndexScan(services: services).restartIfOutdated() }
        SearchReports.register()
    }
}

extension Permission {
    static let readSearchAudit = Permission("conversations.searchAudit", roles: [.admin, .compliance])
}
