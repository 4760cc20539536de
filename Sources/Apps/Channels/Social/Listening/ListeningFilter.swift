import AppCore
import Channels
import Database
import Foundation
import JSONDocuments
import Reporting
import Sentiment

/// Selects stored posts. An empty list allows every value.
struct ListeningFilter: APIModel {
    private static let choices = FieldRule(standard: [], count: 0...20)
    private static let periodRules = ReportQuery.rules.filter { ["period", "from", "to", "timeZone"].contains($0.key) }
    static let rules: [String: FieldRule] = periodRules.merging([
        "topics": FieldRule(.identifier, standard: [], count: 0...RuleStore.limit), "platforms": choices,
        "sentiments": choices, "contentTypes": choices,
        "text": FieldRule(.text(0...200), note: "A part of the text or of the author's name, handle or id."),
    ]) { $1 }

    let period: ReportQuery.Period?
    let from: String?
    let to: String?
    let timeZone: String?
    let topics: [String]
    let platforms: [SocialPlatform]
    let sentiments: [Sentiment]
    let contentTypes: [SocialPost.ContentType]
    let text: String?

    /// Counts the posts in each interval.
    /// - Parameter visibleTopics: all topics that the user may see.
    func summary(
        by interval: ListeningSummary.Interval, visibleTopics: [ListeningOption], from reports: Reports,
        as user: Principal
    ) async throws -> ListeningSummary {
        let selected = visibleTopics.map(\.id).filter { topics.isEmpty || topics.contains($0) }
        return try await read(from: reports, as: user) { range, condition, transaction in
            let starts = try await ListeningSummary.starts(of: interval, within: range, in: transaction)
            let groups = try await ListeningSummary.groups(
                where: condition, starts: starts, topics: selected, in: transaction)
            return ListeningSummary(intervals: starts, to: range.upperBound, topics: visibleTopics, groups: groups)
        }
    }

    /// Returns a page of the posts, newest first, without those that cannot be read.
    func posts(
        cursor: String?, limit: Int, from reports: Reports, as user: Principal, _ services: Services
    ) async throws -> ItemList<ListenedPost> {
        try await read(from: reports, as: user) { _, condition, transaction in
            try await ListenedPost.page(
                where: condition, cursor: cursor, limit: limit, skipsUnreadable: true, services, in: transaction)
        }
    }

    /// Runs `body` on one snapshot, with the period and the condition on `social_posts` for this user.
    private func read<Result>(
        from reports: Reports, as user: Principal, _ body: (Range<Date>, SQL, Transaction) async throws -> Result
    ) async throws -> Result {
        var query = ReportQuery(view: Social.name)
        query.period = period
        query.from = from
        query.to = to
        query.timeZone = timeZone
        return try await reports.snapshot(ofPeriodIn: query, at: "/filter") { range, transaction in
            try await body(range, condition(within: range, for: user), transaction)
        }
    }

    private func condition(within range: Range<Date>, for user: Principal) -> SQL {
        var terms: [SQL] = ["time >= \(range.lowerBound) AND time < \(range.upperBound)"]
        if !user.seesAllDivisions { terms.append("(division IS NULL OR division = ANY(\(user.divisions)))") }
        if !topics.isEmpty { terms.append("topics && \(topics)") }
        if !platforms.isEmpty { terms.append("platform = ANY(\(platforms.map(\.rawValue)))") }
        if !sentiments.isEmpty { terms.append("sentiment = ANY(\(sentiments.map(\.rawValue)))") }
        if !contentTypes.isEmpty { terms.append("content_type = ANY(\(contentTypes.map(\.rawValue)))") }
        if let text = text?.nonBlank {
            terms.append(
                """
                concat_ws(' ', content->>'text', content->>'authorName', content->>'handle', content->>'author')
                ILIKE \(SQL.containing(text))
                """)
        }
        return terms.joined(" AND ")
    }
}
