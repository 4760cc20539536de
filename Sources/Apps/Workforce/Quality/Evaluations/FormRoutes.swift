import AppCore
import Foundation
import JSONDocuments

struct FormRoutes: Sendable {
    private struct Evaluator: APIModel {
        let id: String
        let name: String
    }

    let stores: QualityStores

    var routes: [Route] {
        let path = "/evaluation-forms/{id}"
        let review = Access.permission(.reviewQuality)
        return [
            Route(
                .post, "\(path)/publish", "Publish a form's draft as its next version",
                access: .permission(.manageQuality), handler: publish),
            Route(.get, "\(path)/versions", "List the newest 50 versions of a form", access: review) { call, user in
                _ = try await stores.forms.document(call["id"], for: user)
                return ItemList(
                    try await FormVersionStore(call.services).list(of: call["id"]))
            },
            Route(
                .get, "/evaluators", "List the users who may evaluate in your divisions", access: review,
                query: [Route.search] + Route.paging
            ) { call, user in
                let all = try await call.services.sessions.users(with: .evaluate).filter {
                    $0.seesAllDivisions || $0.divisions.contains(where: user.sees)
                }
                let found = all.filter {
                    $0.id > call.query["cursor"] ?? ""
                        && "\($0.id) \($0.name)".lowercased().contains(call.query["q"]?.lowercased().nonBlank ?? " ")
                }
                return ItemList(found.map { Evaluator(id: $0.id, name: $0.name) }, limit: call.limit, cursor: \.id)
            },
        ]
    }

    @Sendable private func publish(_ call: Call, _ user: Principal) async throws -> EvaluationFormVersion {
        let draft = try await stores.forms.document(call["id"], for: user)
        try user.requireOwn(draft)
        return try await FormVersionStore.publish(draft.completed, as: call["id"], by: user, call.services)
    }
}
