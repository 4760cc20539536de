import AppCore

/// The optimizer's report on the queries of one knowledge base.
struct KnowledgeReport: APIModel {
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
