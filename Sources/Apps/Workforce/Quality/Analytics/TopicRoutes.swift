import AppCore
import Database
import Foundation
import TextAnalysis

/// Mines topics, and applies changed ones to past interactions.
struct TopicRoutes: Sendable {
    private struct AnalysisScope: APIModel {
        static let rules = ["criteria": FieldRule(note: "Only the newest 2,000 matches are used.", standard: [:])]
        let criteria: PolicyCriteria
    }

    private struct MinedTopics: APIModel {
        let interactions: Int
        let proposals: [TopicProposal]
    }

    private struct Reanalysis: APIModel {
        let interactions: Int
    }

    private static let limit = 2_000
    /// Of each transcript.
    private static let sentenceLimit = 40

    let stores: QualityStores

    var routes: [Route] {
        [
            Route(
                .post, "/topic-proposals", "Propose topics from what customers have said",
                access: .permission(.manageQuality), handler: mine),
            Route(
                .post, "/quality-reanalyses", "Apply the present programs to past interactions",
                access: .permission(.manageQuality), statuses: [202], handler: reanalyse),
        ]
    }

    private func selection(_ scope: AnalysisScope, _ user: Principal) -> SQL {
        "SELECT id FROM quality_interactions WHERE NOT is_new AND storage <> 'deleted' AND \(sql: scope.criteria.sql(in: nil)) AND \(sql: user.visibleRows) ORDER BY id DESC LIMIT \(Self.limit)"
    }

    @Sendable private func mine(_ call: Call, _ user: Principal, _ scope: AnalysisScope) async throws -> MinedTopics {
        let rows = try await call.services.database.query(
            """
            SELECT left(string_agg(line->>'text', E'\\n'), 4000) AS said FROM quality_transcripts, json_array_elements(transcript->'lines') AS line
            WHERE interaction IN (\(sql: selection(scope, user))) AND line->>'speaker' = 'customer' AND json_array_length(line->'topics') = 0
            GROUP BY interaction ORDER BY interaction
            """)
        let transcripts = try rows.map { Array(Words.sentences(of: try $0.get("said")).prefix(Self.sentenceLimit)) }
        return MinedTopics(interactions: rows.count, proposals: TopicMiner.proposals(from: transcripts))
    }

    @Sendable private func reanalyse(_ call: Call, _ user: Principal, _ scope: AnalysisScope) async throws -> Reanalysis
    {
        try await call.services.database.transaction { transaction in
            let ids: [String] = try await transaction.query(
                "UPDATE quality_interactions SET revision = revision + 1 WHERE id IN (\(sql: selection(scope, user))) RETURNING id"
            ).map { try $0.get("id") }
            try await InteractionJob.wake(where: "id = ANY(\(ids)::bigint[])", call.services, in: transaction)
            return Reanalysis(interactions: ids.count)
        }
    }
}
