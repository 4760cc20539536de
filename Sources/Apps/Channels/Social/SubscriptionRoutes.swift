import AppCore

/// Lets agents list and end their subscriptions.
enum SubscriptionRoutes {
    static var routes: [Route] {
        let access = Access.permission(.useDesktop)
        return [
            Route(
                .get, "/social-subscriptions", "List the social contacts who reach you first", access: access,
                query: Route.paging, handler: list),
            Route(.delete, "/social-subscriptions/{id}", "Unsubscribe from a contact", access: access, handler: delete),
        ]
    }

    @Sendable private static func list(_ call: Call, _ user: Principal) async throws -> ItemList<SocialSubscription> {
        try await SocialSubscription.list(
            of: user.id, before: call.descendingCursor(), limit: call.limit, call.services)
    }

    /// Also succeeds if the subscription has just expired or passed to another agent.
    @Sendable private static func delete(_ call: Call, _ user: Principal) async throws -> NoContent {
        try await SocialSubscription.delete(call["id"], of: user.id, in: call.services.database)
        return NoContent()
    }
}
