import AppCore

/// The administration of users.
struct UserRoutes: Sendable {
    private struct PermissionInfo: APIModel {
        static let rules = [
            "roles": FieldRule(note: "The built-in roles that have it now."),
            "optionalRoles": FieldRule(note: "The built-in roles for which /role-options switches it on and off."),
        ]
        let id: String
        let roles: [String]
        let optionalRoles: [String]

        init(_ permission: Permission, options: [String: [String]]) {
            id = permission.id
            optionalRoles = permission.optionalRoles.map(\.rawValue)
            let switchedOn = optionalRoles.filter { options[$0]?.contains(permission.id) == true }
            roles = permission.roles.map(\.rawValue) + switchedOn + permission.extraRoles.map(\.rawValue)
        }
    }

    let users: Users

    var routes: [Route] {
        let access = Access.permission(.manageUsers)
        return [
            Route(.get, "/users", "List users", access: access, query: [Route.search] + Route.paging) { call, _ in
                let found = try await users.list(
                    matching: call.query["q"] ?? "", after: call.query["cursor"] ?? "", limit: call.limit + 1)
                return ItemList(found, limit: call.limit, cursor: \.id)
            },
            Route(.get, "/users/{id}", "Read a user", access: access) { call, _ in
                try show(await users.find(id: call["id"]), call)
            },
            Route(.put, "/users/{id}", "Create or replace a user", access: access, statuses: [200, 201], handler: put),
            Route(.delete, "/users/{id}", "Delete a user", access: access, handler: delete),
            Route(.delete, "/users/{id}/identities", "Unlink a user's single sign-on accounts", access: access) {
                call, author in
                try await AccountLinks(users: users).unlink(call["id"], by: author)
                return NoContent()
            },
            Route(
                .get, "/permissions", "List the permissions that a custom role can have", access: access,
                query: Route.paging
            ) {
                call, _ in
                let all = call.services.permissions.filter { $0.id > call.query["cursor"] ?? "" }.sorted {
                    $0.id < $1.id
                }
                let options = try await RoleOptions.inForce(in: call.services.database)
                return ItemList(all.map { PermissionInfo($0, options: options) }, limit: call.limit, cursor: \.id)
            },
        ]
    }

    @Sendable private func put(_ call: Call, _ author: Principal, _ input: UserInput) async throws -> User {
        let (old, new) = try await users.change(call["id"], to: input, by: author) { old, _ in
            try call.checkPreconditions(tag: old?.tag)
        }
        if old == nil { call.status = 201 }
        return try show(new, call)
    }

    @Sendable private func delete(_ call: Call, _ author: Principal) async throws -> NoContent {
        try await users.change(call["id"], to: nil, by: author) { old, _ in
            guard let old else { throw Problem.notFound("user '\(call["id"])'") }
            try call.checkPreconditions(tag: old.tag)
        }
        return NoContent()
    }

    private func show(_ stored: StoredUser?, _ call: Call) throws -> User {
        guard let stored else { throw Problem.notFound("user '\(call["id"])'") }
        call.responseHeaders[.eTag] = stored.tag
        return stored.user
    }
}
