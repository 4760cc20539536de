import AppCore

/// The search for customers by part of a name, address or number, and for erased customers in texts.
package enum CustomerSearch: Feature {
    package static let name = "customerSearch"
    package static let storedData: [DataKind] = [
        .customers.tables("customer_index", "customer_index_divisions", bound: "Until the customer is erased"),
        .working.tables("customer_index_scan", bound: "One row")
            .tables("customer_index_erased", bound: "Until the erasure is confirmed")
            .tables("mention_searches", bound: "\(MentionSearch.finishedDays) days, or until the next erasure"),
        .consent.tables("erasure_mentions", bound: "Until you settle the entry"),
    ]
    package static let permissions: [Permission] = [.searchCustomers]
    /// Rebuilding after a restore keeps names out of the backups, where no erasure reaches them.
    package static let transientTables = [
        "customer_index", "customer_index_divisions", "customer_index_scan", "customer_index_erased",
        "mention_searches",
    ]
    package static let migrations = [
        """
        CREATE EXTENSION IF NOT EXISTS pg_trgm;
        CREATE TABLE customer_index (
            id text COLLATE "C" PRIMARY KEY,
            primary_id text COLLATE "C" NOT NULL,
            text text NOT NULL,
            divisions text[] NOT NULL
        );
        CREATE INDEX customer_index_by_text ON customer_index USING gin (text gin_trgm_ops);
        CREATE INDEX customer_index_by_primary ON customer_index (primary_id);
        CREATE TABLE customer_index_divisions (id text COLLATE "C", division text, PRIMARY KEY (id, division));
        -- No row before a rebuild, its position during one, and NULL afterwards.
        CREATE TABLE customer_index_scan (position text);
        """,
        """
        ALTER TABLE customer_index ADD COLUMN identifiers text[] NOT NULL DEFAULT '{}';
        DELETE FROM customer_index_scan;
        """,
        """
        ALTER TABLE customer_index ADD COLUMN read_at timestamptz;
        DELETE FROM customer_index_scan;
        \(ErasedCustomers.schema);
        """,
        "ALTER TABLE customer_index ADD COLUMN active_at timestamptz",
        """
        CREATE INDEX CONCURRENTLY IF NOT EXISTS customer_index_by_activity ON customer_index (active_at DESC NULLS LAST)
        """,
        "\(MentionSearch.schema); \(MentionStore.schema)",
    ]

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any MentionSource.Type).self, by: TaskMentions.self)
        declarations.provide((any RevocationSource.Type).self, by: Self.self)
    }

    package static func personalData(_ services: Services) -> (any PersonalData)? { CustomerIndex(services: services) }

    package static func install(in registry: inout Registry, _ services: Services) {
        let index = CustomerIndex(services: services)
        registry.routes += SearchRoutes.routes + ErasedCustomerRoutes.routes + MentionRoutes.routes
        registry.jobs.append(MentionSearch(services: services).job)
        registry.feedConsumers.append(index)
        registry.backgroundTasks.append { await index.rebuildWhenNeeded() }
    }
}

extension Permission {
    static let searchCustomers = Permission(
        "customers.search", roles: [.admin, .supervisor, .integration, .compliance])
}
