import AppCore
import JSONDocuments

/// The use of copilots, and the rules that cannot fire.
struct CopilotReports: Sendable {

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
        return try await CopilotStatisticsStore(database: call.services.database).statistics(
            of: call["id"], in: QueryPeriod(call), for: user)
    }
}
