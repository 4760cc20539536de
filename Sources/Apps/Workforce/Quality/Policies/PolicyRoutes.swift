import AppCore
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
                let store = InteractionStore(call.services)
                let counts = try await store.countLastWeek(trial.criteria, in: trial.division, for: user)
                return PolicyPreview(
                    total: counts.total, matched: counts.matched,
                    interactions: try await store.listLastWeek(trial.criteria, in: trial.division, for: user))
            },
            Route(.post, "/quality-policies/{id}/draw", "Draw the present period's evaluations now", access: access) {
                call, user in
                try await user.requireOwn(stores.policies.document(call["id"], for: user))
                return PolicyDraw(assigned: try await Quotas(stores: stores).draw(call["id"], until: .distantFuture))
            },
        ]
    }
}
