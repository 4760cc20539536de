import Reporting

/// The report of chat ratings, and their columns in other reports.
enum RatingReports {
    static func register() {
        let count = Metric("chatRatings", "Chat ratings", "Ratings that visitors gave in the widget.", if: "true")
        let good = Metric("goodChatRatings", "Good chat ratings", "Ratings of 4 or 5.", if: "score >= 4")
        let sum = Metric(
            "averageChatRating", "Sum of the ratings", "From 1 to 5.",
            Measure("sum_chat_rating", at: "began", if: "true").summing("score::float8", as: .number))
        let metrics = [
            count, Metric("averageChatRating", "Average chat rating", "From 1 to 5.", sum, per: count), good,
            Metric("chatSatisfaction", "Chat satisfaction", "The share of ratings of 4 or 5.", good, per: count),
        ]
        let source = FactSource(
            "web_ratings", .moments(interaction: nil), columns: ["division", "queue", "agent", "media"])
        ReportView.register(
            ReportView(
                "chatRatings", "Chat ratings", "A rating counts for the last agent, at the time that agent joined.",
                parts: [(source, metrics)], dimensions: [.agent, .queue, .mediaType, .division],
                defaultColumns: ["chatRatings", "averageChatRating", "chatSatisfaction"], isForAgents: true))
        for view in ["queues", "agents"] { ReportView.extend(view, with: (source, metrics)) }
        let latest = "FROM web_ratings WHERE conversation = i.conversation ORDER BY updated DESC LIMIT 1"
        ReportView.addInteractionColumn("chatRating", "Chat rating", sql: "(SELECT score::text \(latest))")
    }
}
