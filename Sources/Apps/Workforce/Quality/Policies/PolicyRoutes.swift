import AppCore
import Database
import Foundation

struct PolicyRoutes: Sendable {
    private struct PolicyTrial: APIModel {
        static let rules = ["criteria": FieldRule(standard: [:]), "division": FieldRule(.identifier)]
        let criteria: PolicyCriteria
        let division: String?
    }

    private struct PolicyPreview: APIModel {
        static let rules = [
            "total": FieldRule(note: "All that ended in the last seven days."),
            "interactions": FieldRule(note: "The newest 50 matches."),
        ]
        let total: Int
        let matched: Int
        let interactions: [QualityInteraction]
    }

    private struct PolicyDraw: APIModel {
        let assigned: Int
    }

    let stores: QualityStores

    var routes: [Route] {
        let access = Access.permission(.manageQuality)
        return [
            Route(
                .post, "/quality-policy-previews", "Show which of the last week's interactions some criteria match",
                access: access
            ) { (call, user, trial: PolicyTrial) in
                let (database, now) = (call.services.database, call.services.now)
                let matches = trial.criteria.lastWeek(in: trial.division, now: now)
                let all = try PolicyCriteria(json: [:]).lastWeek(in: trial.division, now: now)
                let row = try await database.query(
                    "SELECT count(*), count(*) FILTER (WHERE \(sql: matches)) AS matched FROM quality_interactions WHERE \(sql: all) AND \(sql: user.visibleRows)"
                )[0]
                return try await PolicyPreview(
                    total: row.get("count"), matched: row.get("matched"),
                    interactions: QualityInteraction.all(
                        where: "\(sql: matches) AND \(sql: user.visibleRows) ORDER BY id DESC LIMIT 50", in: database))
            },
            Route(.post, "/quality-policies/{id}/draw", "Draw the present period's evaluations now", access: access) {
                call, user in
                try await user.requireOwn(stores.policies.document(call["id"], for: user))
                return PolicyDraw(assigned: try await Quotas(stores: stores).draw(call["id"], until: .distantFuture))
            },
        ]
    }
}
