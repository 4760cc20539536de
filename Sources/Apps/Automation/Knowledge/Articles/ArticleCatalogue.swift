import AppCore
import Database
import Foundation

/// Reads the articles of one knowledge base. ``ArticleStore`` changes them.
struct ArticleCatalogue {
    struct Filter {
        /// Every word must occur in the id, title, phrasings or text.
        let search: String
        let state: ArticleInput.State?
        let language: String?
    }

    /// An article's published version, with its votes.
    struct Published: Decodable {
        let base: String
        let id: String
        let version: Int
        let title: String
        /// Empty if only a passage was requested.
        let text: String
        let phrasings: [String]
        let language: String
        let url: String?
        let audience: ArticleInput.Audience?
        let category: String?
        let time: Date
        let up: Int
        let down: Int
        /// The id of the base's help site.
        let helpSite: String?
        /// The requested passage. If the index lacks it, the article has its text instead.
        let passage: StoredPassage?
    }

    /// The published texts of an article at one revision of the search index.
    struct Entry: Decodable {
        let id: String
        let revision: Int
        let title: String
        let text: String
        let phrasings: [String]
        let language: String

        var names: [String] { [title] + phrasings }
    }

    /// Joins each article with its published version, as `own`.
    static let published: SQL = """
        (SELECT own.*, up, down FROM knowledge_articles article JOIN knowledge_versions own USING (base, id)
         WHERE own.version = published_version) own
        """

    let base: String
    let services: Services

    /// Returns a page of the newest versions, by id.
    func articles(matching filter: Filter, after cursor: String, limit: Int) async throws -> ItemList<Article> {
        let words = filter.search.split(whereSeparator: \.isWhitespace).map { SQL.containing(String($0)) }
        let rows = try await services.database.query(
            """
            SELECT version, \(sql: Article.columns) FROM \(sql: Article.newest)
            WHERE base = \(base) AND id > \(cursor) AND state = coalesce(\(filter.state?.rawValue), state)
                AND language = coalesce(\(filter.language), language)
                AND concat_ws(' ', id COLLATE "default", title, phrasings, text) ILIKE ALL(\(words)::text[])
            ORDER BY id LIMIT \(limit + 1)
            """)
        return try ItemList(rows: rows, limit: limit, services)
    }

    /// Returns the newest first.
    func versions(of id: String) async throws -> [Article] {
        try await rows(of: id, where: "true").decodeReadable(Article.self, services)
    }

    /// Returns a version with its content; the newest if `version` is nil.
    func article(_ id: String, version: Int?) async throws -> Article {
        let row = try await rows(of: id, where: "own.version = coalesce(\(version)::integer, article.version)")[0]
        var article = try row.decode(Article.self)
        article.content = try row.decode(ArticleInput.self)
        return article
    }

    /// Returns an article with its text and its first passage, if it is published.
    func published(_ id: String, includingInternal: Bool) async throws -> Published? {
        try await published([(id, 0)], withText: true, includingInternal: includingInternal)[id]
    }

    /// Returns those of the articles that are published, by id, each with one passage.
    func published(
        _ wanted: [(id: String, passage: Int)], withText: Bool, includingInternal: Bool
    ) async throws -> [String: Published] {
        guard !wanted.isEmpty else { return [:] }
        let rows = try await services.database.query(
            """
            SELECT base, id, version, title, phrasings, language, url, audience, category, time, up, down, passage,
                CASE WHEN \(withText) OR passage IS NULL THEN text ELSE '' END AS text,
                (SELECT site.id FROM help_sites site WHERE site.base = \(base)) AS help_site
            FROM \(sql: Self.published) LEFT JOIN LATERAL (
                SELECT coalesce(passages->number, passages->(-1)) AS passage
                FROM knowledge_entries entry,
                    unnest(\(wanted.map(\.id))::text[], \(wanted.map { String($0.passage) })::integer[])
                    AS wanted (article, number)
                WHERE entry.base = own.base AND entry.id = own.id AND article = own.id
                    AND NOT \(sql: EntryTerms.isOutdated) LIMIT 1) stored ON true
            WHERE base = \(base) AND id = ANY(\(wanted.map(\.id))) AND (\(includingInternal) OR audience IS NULL)
            """)
        return Dictionary(uniqueKeysWithValues: try rows.decodeReadable(Published.self, services).map { ($0.id, $0) })
    }

    /// Returns the text of each of these versions, unless it has been deleted.
    static func texts(of versions: [Published], in database: Database) async throws -> [String?] {
        guard !versions.isEmpty else { return [] }
        return try await database.query(
            """
            SELECT (SELECT text FROM knowledge_versions own
                WHERE own.base = wanted.base AND own.id = wanted.id AND own.version = wanted.version) AS text
            FROM unnest(\(versions.map(\.base))::text[], \(versions.map(\.id))::text[],
                \(versions.map { String($0.version) })::integer[]) WITH ORDINALITY AS wanted (base, id, version, place)
            ORDER BY place
            """
        ).map { try $0.optional("text") }
    }

    /// Includes the entries of which the previous release has embedded only the start.
    func entries(notEmbeddedIn space: String, limit: Int) async throws -> [Entry] {
        try await entries(where: "embedding_space IS DISTINCT FROM \(space) OR has_passages IS NULL", limit: limit)
    }

    func outdatedEntries(limit: Int) async throws -> [Entry] {
        try await entries(where: EntryTerms.isOutdated, limit: limit)
    }

    /// Returns the first batch that has a readable entry, so that unreadable ones do not hold back the rest.
    private func entries(where condition: SQL, limit: Int) async throws -> [Entry] {
        var cursor = ""
        while true {
            let rows = try await services.database.query(
                """
                SELECT own.*, entry.revision FROM knowledge_entries entry JOIN \(sql: Self.published) USING (base, id)
                WHERE base = \(base) AND (\(sql: condition)) AND entry.id > \(cursor)
                ORDER BY entry.id LIMIT \(limit)
                """)
            let entries = try rows.decodeReadable(Entry.self, services)
            guard entries.isEmpty, let last = rows.last else { return entries }
            cursor = try last.get("id")
        }
    }

    private func rows(of id: String, where condition: SQL) async throws -> [Row] {
        let rows = try await services.database.query(
            """
            SELECT own.version, text, phrasings, url, \(sql: Article.columns)
            FROM knowledge_articles article JOIN knowledge_versions own USING (base, id)
            WHERE base = \(base) AND id = \(id) AND \(sql: condition) ORDER BY own.version DESC
            """)
        guard !rows.isEmpty else { throw Problem.notFound("such article or version") }
        return rows
    }
}
