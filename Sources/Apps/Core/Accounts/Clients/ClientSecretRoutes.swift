import AppCore
import JSONDocuments

/// Lists, creates and revokes the secrets of an OAuth client.
struct ClientSecretRoutes: Sendable {
    private struct NewClientSecret: APIModel {
        static let rules = ["expiresInDays": FieldRule(.integer(1...3_650), note: "By default it does not expire.")]
        let expiresInDays: Int?
    }

    let secrets: ClientSecrets

    var routes: [Route] {
        let path = "/oauth-clients/{id}/secrets"
        let access = Access.permission(.manageUsers)
        return [
            Route(.get, path, "List an API client's secrets", access: access) { call, _ in
                ItemList(try await secrets.all(of: call["id"], in: call.services.database))
            },
            Route(
                .post, path, "Create a secret, which is shown once", access: access, statuses: [201], handler: create),
            Route(.delete, path + "/{secretId}", "Revoke a secret and its tokens", access: access, handler: revoke),
        ]
    }

    @Sendable private func create(
        _ call: Call, _ author: Principal, _ request: NewClientSecret
    ) async throws -> ClientSecret {
        try await secrets.create(for: call["id"], expiresInDays: request.expiresInDays, by: author)
    }

    @Sendable private func revoke(_ call: Call, _ author: Principal) async throws -> NoContent {
        try await secrets.revoke(call["secretId"], of: call["id"], by: author)
        return NoContent()
    }
}
