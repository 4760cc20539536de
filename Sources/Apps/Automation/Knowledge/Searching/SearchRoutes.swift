import AppCore
import Database
import JSONDocuments

/// The search of one knowledge base, and the optimizer's report on its queries.
struct SearchRoutes: Sendable {
    private struct KnowledgeSearch: APIModel {
        static let rules = [
            "query": FieldRule(.text(1...2_000)), "language": FieldRule(Stemmer.language),
            "threshold": FieldRule(.number(0...1, step: nil), note: "The lowest score of a match.", standard: 0.5),
            "limit": FieldRule(.integer(1...20), standard: 5),
            "record": FieldRule(note: "Counts the query in the report. No erasure reaches its text.", standard: false),
        ]
        let query: String
        let language: String?
        let threshold: Double
        let limit: Int
        let record: Bool
    }

    private struct KnowledgeReport: APIModel {
        struct QueryCounts: APIModel {
            static let rules = ["answeredPercent": FieldRule(note: "Absent without queries, like unansweredPercent.")]
            let queries: Int
            let answered: Int
            let answeredPercent: Double?
            let unansweredPercent: Double?
        }

        struct ApplicationQueries: APIModel {
            let application: QueryLog.Application
            let counts: QueryCounts
        }

        struct ArticleUse: APIModel {
            static let rules = ["title": FieldRule(note: "Absent if the article was deleted.")]
            let article: String
            let title: String?
            let count: Int
        }

        struct FrequentQuery: APIModel {
            let text: String
            let count: Int
        }

        let totals: QueryCounts
        let applications: [ApplicationQueries]
        let topArticles: [ArticleUse]
        let topAnswered: [FrequentQuery]
        let topUnanswered: [FrequentQuery]
    }

    private static let topLimit = 20

    let library: KnowledgeLibrary

    var routes: [Route] {
        [
            Route(
                .post, "/knowledge-bases/{id}/search", "Search the published articles",
                access: .permission(.readKnowledge), handler: search),
            Route(
                .get, "/knowledge-bases/{id}/report", "Count the answered and unanswered queries",
                access: .permission(.readKnowledgeReports), query: QueryPeriod.fields, handler: report),
        ]
    }

    @Sendable private func search(
        _ call: Call, _ user: Principal, _ input: KnowledgeSearch
    ) async throws -> ItemList<ArticleMatch> {
        let base = try await library.bases.document(call["id"], for: user)
        var search = KnowledgeLibrary.Search(input.query, in: [call["id"]], division: base.division)
        search.language = input.language
        search.threshold = input.threshold
        search.limit = input.limit
        let matches = try await library.search(search)
        if input.record { try await library.log.record(search, answer: matches.first, by: .api, origin: nil) }
        return ItemList(matches)
    }

    @Sendable private func report(_ call: Call, _ user: Principal) async throws -> KnowledgeReport {
        _ = try await library.bases.document(call["id"], for: user)
        let counts: SQL = """
            json_build_object('queries', count(*), 'answered', count(article),
                'answeredPercent', round(100.0 * count(article) / nullif(count(*), 0), 1),
                'unansweredPercent', 100 - round(100.0 * count(article) / nullif(count(*), 0), 1)) AS counts
            """
        func top(answered: Bool) -> SQL {
            """
            ARRAY(SELECT json_build_object('text', min(text), 'count', count(*)) FROM queries
                WHERE key IS NOT NULL AND (article IS NOT NULL) = \(answered)
                GROUP BY key ORDER BY count(*) DESC, key LIMIT \(Self.topLimit))
            """
        }
        return try await call.services.database.query(
            """
            WITH queries AS (
                SELECT * FROM knowledge_queries WHERE base = \(call["id"]) AND \(sql: try QueryPeriod(call).condition)
                    AND (\(user.seesAllDivisions) OR division IS NULL OR division = ANY(\(user.divisions)))),
            applications AS (SELECT application, \(sql: counts) FROM queries GROUP BY 1),
            used AS (
                SELECT article, count(*) FROM queries WHERE article IS NOT NULL GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT \(Self.topLimit))
            SELECT json_build_object(
                'totals', (SELECT \(sql: counts) FROM queries),
                'applications', ARRAY(SELECT to_json(applications) FROM applications ORDER BY application),
                'topArticles', ARRAY(
                    SELECT json_build_object('article', article, 'count', count, 'title',
                        (SELECT title FROM \(sql: Article.newest) WHERE base = \(call["id"]) AND id = article))
                    FROM used ORDER BY count DESC, article),
                'topAnswered', \(sql: top(answered: true)), 'topUnanswered', \(sql: top(answered: false))) AS report
            """)[0].json("report")
    }
}
