import AppCore
import Database
import Imports
import JSONDocuments

/// Changes the articles of one knowledge base within a transaction.
struct ArticleStore {
    private struct Change: Encodable {
        let id: String
        let content: ArticleInput
        /// Nil unless the version is published.
        var entry: EntryTerms.Encoded?
    }

    private static let articleLimit = 20_000
    /// Older versions are deleted, except the published one.
    private static let versionLimit = 100
    private static let batchSize = 200

    let base: String
    private let revision: Int
    private let transaction: Transaction
    private let services: Services

    /// Takes the base's next revision. Its row stays locked, so revisions commit in order.
    init(_ base: String, _ services: Services, in transaction: Transaction) async throws {
        let rows = try await transaction.query(
            "UPDATE knowledge_revisions SET revision = revision + 1 WHERE base = \(base) RETURNING revision")
        guard let row = rows.first else { throw Problem.notFound("knowledge base '\(base)'") }
        self.base = base
        revision = try row.get("revision")
        self.transaction = transaction
        self.services = services
    }

    func version(of id: String) async throws -> Int? {
        try await transaction.query("SELECT version FROM knowledge_articles WHERE base = \(base) AND id = \(id)").first?
            .get("version")
    }

    /// Returns the newest versions.
    func contents(of ids: [String]) async throws -> [String: ArticleInput] {
        let rows = try await transaction.query(
            "SELECT * FROM \(sql: Article.newest) WHERE base = \(base) AND id = ANY(\(ids))")
        return Dictionary(
            uniqueKeysWithValues: try rows.map { (try $0.get("id", as: String.self), try $0.decode(ArticleInput.self)) }
        )
    }

    /// Adds a version to each article whose content differs from its newest. The ids must be distinct.
    @discardableResult
    func save(
        _ articles: [(id: String, content: ArticleInput)], in document: KnowledgeBase, by user: Principal
    ) async throws -> [ImportOutcome] {
        var outcomes: [ImportOutcome] = []
        for start in stride(from: 0, to: articles.count, by: Self.batchSize) {
            let batch = articles[start...].prefix(Self.batchSize)
            let stored = try await contents(of: batch.map(\.id))
            var changes: [Change] = []
            for (id, given) in batch {
                let content = given.completed(from: stored[id], in: document)
                outcomes.append(content == stored[id] ? .unchanged : stored[id] == nil ? .created : .updated)
                if content != stored[id] { changes.append(Change(id: id, content: content)) }
            }
            try await write(stemmed(changes), by: user)
            try await restrict(changes.filter { $0.content.state == .draft && $0.content.audience == .internal })
            // The audit log would otherwise get a copy of each imported file.
            for change in changes where stored[change.id] != nil || articles.count == 1 {
                try await audit(change.id, from: stored[change.id], to: change.content, in: document, by: user)
            }
        }
        let total: Int = try await transaction.query("SELECT count(*) FROM knowledge_articles WHERE base = \(base)")[0]
            .get("count")
        guard total <= Self.articleLimit else {
            throw Problem.conflict("A knowledge base can have at most \(Self.articleLimit) articles. Nothing changed.")
        }
        if document.provider != nil {
            try await services.jobs.schedule(EmbeddingJob.name, key: base, at: services.now, in: transaction)
        }
        return outcomes
    }

    /// The entry stays, without terms, so that every instance removes the article from its index.
    func delete(_ id: String, in document: KnowledgeBase, by user: Principal) async throws {
        let deletion = try await audit(id, from: contents(of: [id])[id], to: nil, in: document, by: user)
        for part in RestorableArticles.parts {
            try await DeletedParts(change: deletion).keep(
                part, of: base, where: "id = \(id)", at: services.now, in: transaction)
        }
        try await transaction.query("DELETE FROM knowledge_articles WHERE base = \(base) AND id = \(id)")
        try await transaction.query(
            """
            UPDATE knowledge_entries SET revision = \(revision), terms = NULL, passages = NULL, embeddings = NULL
            WHERE base = \(base) AND id = \(id)
            """)
    }

    /// Stores an entry's embeddings, unless it has changed since `read`.
    func embed(_ id: String, read: Int, _ embeddings: String, space: String) async throws {
        try await transaction.query(
            """
            UPDATE knowledge_entries SET revision = \(revision), embeddings = \(embeddings), embedding_space = \(space),
                has_passages = true
            WHERE base = \(base) AND id = \(id) AND revision = \(read)
            """)
    }

    /// Stores the entries' terms and passages again, unless they have changed since they were read.
    func reindex(_ entries: [ArticleCatalogue.Entry]) async throws {
        for (language, own) in Dictionary(grouping: entries, by: \.language) {
            let encoded = try await EntryTerms.encode(
                own.map { ($0.names, $0.text) }, language: language, in: transaction)
            try await transaction.query(
                """
                UPDATE knowledge_entries entry SET revision = \(revision), terms = given.encoded->>'terms',
                    passages = given.encoded->'passages'
                FROM ROWS FROM (
                    unnest(\(own.map(\.id))::text[]), unnest(\(own.map { String($0.revision) })::bigint[]),
                    jsonb_array_elements(\(try encoded.jsonText())::jsonb)) AS given (id, revision, encoded)
                WHERE base = \(base) AND entry.id = given.id AND entry.revision = given.revision
                """)
        }
    }

    /// Replaces the versions of an article that has just been saved with those of a deleted one.
    func putBack(_ id: String, from parts: DeletedParts, by user: Principal) async throws {
        guard let article = try await transaction.query(parts.rows(of: RestorableArticles.articles)).first else {
            return
        }
        let published: [ArticleInput] = try await transaction.query(
            """
            \(sql: parts.rows(of: RestorableArticles.versions))
              AND version = \(try article.optional("published_version", as: Int.self))
            """
        ).decode()
        try await write(stemmed(published.map { Change(id: id, content: $0) }), by: user)
        try await transaction.query("DELETE FROM knowledge_articles WHERE base = \(base) AND id = \(id)")
        for part in RestorableArticles.parts {
            try await parts.putBack(part, for: base, renaming: ("id", id), in: transaction)
        }
    }

    @discardableResult
    private func audit(
        _ id: String, from old: ArticleInput?, to new: ArticleInput?, in document: KnowledgeBase, by user: Principal
    ) async throws -> Int {
        func entry(_ content: ArticleInput?) throws -> JSONValue? {
            try content?.json().setting("knowledgeBase", to: .text(base))
                .setting("division", to: document.division.map(JSONValue.text))
        }
        return try await AuditLog.record(
            kind: RestorableArticles.kind, id: "\(base)/\(id)", before: entry(old), after: entry(new), by: user,
            at: services.now, in: transaction)
    }

    private func stemmed(_ changes: [Change]) async throws -> [Change] {
        var changes = changes
        let published = changes.indices.filter { changes[$0].content.state == .published }
        for (language, indices) in Dictionary(grouping: published, by: { changes[$0].content.language ?? "" }) {
            let articles = indices.map { changes[$0].content }.map { ([$0.title] + $0.phrasings, $0.text) }
            let entries = try await EntryTerms.encode(articles, language: language, in: transaction)
            for (index, own) in zip(indices, entries) { changes[index].entry = own }
        }
        return changes
    }

    /// Makes the published versions of these drafts internal, so that no customer gets what an author sees as internal.
    private func restrict(_ drafts: [Change]) async throws {
        guard !drafts.isEmpty else { return }
        try await transaction.query(
            """
            WITH restricted AS (
                UPDATE knowledge_versions own SET audience = 'internal' FROM knowledge_articles article
                WHERE article.base = \(base) AND article.id = ANY(\(drafts.map(\.id))) AND own.audience IS NULL
                    AND (own.base, own.id, own.version) = (article.base, article.id, article.published_version)
                RETURNING own.id, own.language)
            UPDATE knowledge_entries entry
            SET revision = \(revision), language = restricted.language || \(EntryTerms.internalSuffix)::text
            FROM restricted WHERE entry.base = \(base) AND entry.id = restricted.id
            """)
    }

    private func write(_ changes: [Change], by user: Principal) async throws {
        guard !changes.isEmpty else { return }
        let json = try changes.jsonText()
        try await transaction.query(
            """
            WITH given AS (
                SELECT change.id, entry->>'terms' AS terms, entry->'passages' AS passages, content.*
                FROM json_to_recordset(\(json)) AS change (id text, content json, entry jsonb),
                    json_to_record(change.content)
                    AS content (title text, text text, phrasings json, language text, url text, state text,
                        audience text, category text)),
            saved AS (
                INSERT INTO knowledge_articles AS old (base, id, version, published_version)
                SELECT \(base), id, 1, CASE state WHEN 'published' THEN 1 END FROM given
                ON CONFLICT (base, id) DO UPDATE SET version = old.version + 1,
                    published_version = CASE (SELECT state FROM given WHERE given.id = old.id)
                        WHEN 'published' THEN old.version + 1 WHEN 'draft' THEN old.published_version END
                RETURNING id, version, published_version),
            added AS (
                INSERT INTO knowledge_versions
                SELECT \(base), id, version, title, text, phrasings, language, url, state, \(user.id), \(services.now),
                    audience, category
                FROM given JOIN saved USING (id)),
            pruned AS (
                DELETE FROM knowledge_versions old USING saved
                WHERE old.base = \(base) AND old.id = saved.id AND old.version <= saved.version - \(Self.versionLimit)
                    AND old.version IS DISTINCT FROM saved.published_version)
            INSERT INTO knowledge_entries (base, id, revision, language, terms, passages)
            SELECT \(base), id, \(revision),
                language || CASE WHEN audience IS NULL THEN '' ELSE \(EntryTerms.internalSuffix)::text END, terms,
                passages
            FROM given WHERE state <> 'draft'
            ON CONFLICT (base, id) DO UPDATE SET revision = excluded.revision, language = excluded.language,
                terms = excluded.terms, passages = excluded.passages, embeddings = NULL, embedding_space = NULL,
                has_passages = NULL
            """)
    }
}
