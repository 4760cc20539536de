import AppCore
import Database
import JSONDocuments

/// The use of copilots, and the rules that cannot fire.
struct CopilotReports: Sendable {
    private struct CopilotStatistics: APIModel {
        struct SuggestionCounts: APIModel {
            let kind: Target.Kind
            let presented: Int
            let opened: Int
            let copied: Int
            let votesUp: Int
            let votesDown: Int
        }

        static let rules = [
            "editedPercent": FieldRule(note: "Of the summaries."),
            "predictions": FieldRule(note: "Wrap-ups with a predicted code in which the agent chose a code."),
            "accuracyPercent": FieldRule(note: "Of the predictions, those whose first code the agent chose."),
        ]
        let suggestions: [SuggestionCounts]
        let summaries: Int
        let edited: Int
        let editedPercent: Double?
        let predictions: Int
        let accepted: Int
        let accuracyPercent: Double?
    }

    private struct BrokenRule: APIModel {
        static let rules = ["rule": FieldRule(note: "The position in suggestionRules, from 0.")]
        let rule: Int
        let detail: String
    }

    let sources: AssistSources

    var routes: [Route] {
        let access = Access.permission(.readCopilots)
        return [
            Route(
                .get, "/copilots/{id}/statistics", "Count a copilot's suggestions, summaries and predictions",
                access: access,
                query: QueryPeriod.fields, handler: statistics),
            Route(
                .get, "/copilots/{id}/broken-rules", "List the rules that cannot fire", access: access,
                handler: brokenRules),
        ]
    }

    @Sendable private func brokenRules(_ call: Call, _ user: Principal) async throws -> ItemList<BrokenRule> {
        let copilot = try await sources.copilots.document(call["id"], for: user)
        let intents = try await sources.bots.bots.document(copilot.bot, usableIn: copilot.division)?.intentIDs ?? []
        var broken: [BrokenRule] = []
        for (index, rule) in copilot.suggestionRules.enumerated() {
            let target = rule.target
            if try await sources.content(of: target, in: copilot.division) == nil {
                let name = [target.document, target.part].filter { !$0.isEmpty }.joined(separator: "/")
                let states = target.kind == .article ? "is deleted, is not published," : "is deleted"
                broken.append(
                    BrokenRule(
                        rule: index, detail: "The \(target.kind) \(name) \(states) or belongs to another division."))
            } else if let intent = rule.intent, !intents.contains(intent) {
                broken.append(BrokenRule(rule: index, detail: "The bot has no intent \(intent)."))
            }
        }
        return ItemList(broken)
    }

    @Sendable private func statistics(_ call: Call, _ user: Principal) async throws -> CopilotStatistics {
        _ = try await sources.copilots.document(call["id"], for: user)
        let selected: SQL = """
            copilot = \(call["id"]) AND \(sql: try QueryPeriod(call).condition) AND (\(user.seesAllDivisions) OR division = ANY(\(user.divisions)))
            """
        return try await call.services.database.query(
            """
            WITH suggestions AS (
                SELECT kind, count(*) AS presented, count(*) FILTER (WHERE is_opened) AS opened, count(*) FILTER (WHERE is_copied) AS copied,
                    count(*) FILTER (WHERE vote > 0) AS "votesUp", count(*) FILTER (WHERE vote < 0) AS "votesDown"
                FROM assist_suggestions WHERE \(sql: selected) GROUP BY 1),
            counts AS (
                SELECT count(*) FILTER (WHERE has_text) AS summaries, count(*) FILTER (WHERE is_edited) AS edited,
                    count(chosen = predicted ->> 0) AS predictions, count(*) FILTER (WHERE chosen = predicted ->> 0) AS accepted
                FROM assist_summaries WHERE \(sql: selected))
            SELECT to_jsonb(counts) || jsonb_build_object(
                'suggestions', ARRAY(SELECT to_json(suggestions) FROM suggestions ORDER BY kind),
                'editedPercent', round(100.0 * edited / nullif(summaries, 0), 1),
                'accuracyPercent', round(100.0 * accepted / nullif(predictions, 0), 1)) AS statistics
            FROM counts
            """)[0].json("statistics")
    }
}
