import AppCore

/// Reads and retrains the model of an outcome.
struct ModelRoutes: Sendable {
    let training: Training

    var routes: [Route] {
        let path = "/site-outcomes/{id}/model"
        let outcomes = training.catalogue.outcomes
        return [
            Route(.get, path, "Read how an outcome's score was learned", access: .permission(.readEngagement)) {
                call, user in
                _ = try await outcomes.document(call["id"], for: user)
                return try await training.report(on: call["id"])
                    ?? OutcomeModelReport(problem: "It has not been trained yet.")
            },
            Route(.post, path, "Learn the outcome's score now", access: .permission(.manageEngagement)) { call, user in
                try await training.trainNow(call["id"], outcomes.document(call["id"], for: user))
            },
        ]
    }
}
