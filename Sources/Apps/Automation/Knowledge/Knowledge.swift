import AppCore

/// Knowledge bases, their articles, and the log of queries.
package enum Knowledge: Feature {
    package static let name = "knowledge"
    package static let permissions = [
        Permission.readKnowledge, .editKnowledge, .readKnowledgeReports, .manageHelpSites,
    ]
    package static let migrations = [
        """
        CREATE TABLE knowledge_revisions (
            base text PRIMARY KEY,
            epoch uuid NOT NULL DEFAULT gen_random_uuid(),
            revision bigint NOT NULL DEFAULT 0
        );
        CREATE TABLE knowledge_articles (
            base text NOT NULL REFERENCES knowledge_revisions ON DELETE CASCADE,
            id text COLLATE "C" NOT NULL,
            version integer NOT NULL,
            published_version integer,
            up integer NOT NULL DEFAULT 0,
            down integer NOT NULL DEFAULT 0,
            PRIMARY KEY (base, id)
        );
        CREATE TABLE knowledge_versions (
            base text NOT NULL,
            id text COLLATE "C" NOT NULL,
            version integer NOT NULL,
            title text NOT NULL,
            text text NOT NULL,
            phrasings json NOT NULL,
            language text NOT NULL,
            url text,
            state text NOT NULL,
            author text NOT NULL,
            time timestamptz NOT NULL,
            PRIMARY KEY (base, id, version),
            FOREIGN KEY (base, id) REFERENCES knowledge_articles ON DELETE CASCADE
        );
        CREATE TABLE knowledge_entries (
            base text NOT NULL REFERENCES knowledge_revisions ON DELETE CASCADE,
            id text COLLATE "C" NOT NULL,
            revision bigint NOT NULL,
            language text,
            terms text,
            embeddings text,
            embedding_space text,
            PRIMARY KEY (base, id)
        );
        CREATE INDEX knowledge_entries_by_revision ON knowledge_entries (base, revision);
        CREATE TABLE knowledge_queries (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            base text NOT NULL REFERENCES knowledge_revisions ON DELETE CASCADE,
            application text NOT NULL,
            conversation text,
            cause text,
            division text,
            text text,
            key text,
            article text COLLATE "C",
            started_at timestamptz NOT NULL,
            UNIQUE (conversation, cause)
        );
        CREATE INDEX knowledge_queries_by_time ON knowledge_queries (base, started_at);
        """,
        """
        ALTER TABLE knowledge_versions ADD COLUMN audience text, ADD COLUMN category text;
        ALTER TABLE knowledge_articles ADD COLUMN helpful integer, ADD COLUMN unhelpful integer;
        ALTER TABLE knowledge_entries ADD COLUMN has_passages boolean;
        ALTER TABLE knowledge_queries ADD COLUMN searcher text;
        CREATE TABLE help_sites (id text PRIMARY KEY, base text NOT NULL UNIQUE);
        """,
        """
        CREATE INDEX CONCURRENTLY IF NOT EXISTS knowledge_queries_by_searcher ON knowledge_queries (searcher)
        WHERE searcher IS NOT NULL
        """,
        SourcedArticles.schema + CrawlStore.schema,
        "ALTER TABLE knowledge_entries ADD COLUMN passages jsonb;",
    ]

    package static func personalData(_ services: Services) -> (any PersonalData)? { QueryLog(services: services) }

    package static func install(in registry: inout Registry, _ services: Services) {
        let library = KnowledgeLibrary(services)
        registry.add(library.bases)
        registry.add(library.sites)
        registry.routes += HelpSiteRoutes(library).routes
        registry.jobs.append(ReindexJob.kind(services))
        registry.restorableKinds.append(RestorableArticles(library: library, services: services))
        registry.routes += ArticleRoutes(library: library).routes + SearchRoutes(library: library).routes
        registry.jobs.append(EmbeddingJob.kind(library))
        let websites = ConfigurationStore<KnowledgeWebsite>(services)
        registry.add(websites)
        registry.routes += WebsiteRoutes(library: library, websites: websites).routes
        registry.jobs.append(CrawlJob.kind(library, websites))
    }
}

extension Permission {
    static let readKnowledge = Permission(
        "knowledge.read", roles: [.admin, .rulesAuthor, .supervisor, .reporting, .integration])
    static let editKnowledge = Permission("knowledge.edit", roles: [.admin, .rulesAuthor, .supervisor])
    static let manageHelpSites = Permission("helpSites.manage", roles: [.admin])
    static let readKnowledgeReports = Permission(
        "knowledge.reports", roles: [.admin, .rulesAuthor, .supervisor, .reporting])
}
