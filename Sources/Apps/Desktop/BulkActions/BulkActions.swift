import AppCore

/// A supervisor's action on many conversations at once.
package enum BulkActions: Feature {
    package static let name = "bulk-actions"
    package static let permissions: [Permission] = [.actInBulk]
    package static let migrations: [String] = []

    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }

    package static func install(in registry: inout Registry, _ services: Services) {
        registry.routes.append(
            Route(
                .post, "/conversations/bulk", "Make one change to many conversations, with a result for each",
                access: .permission(.actInBulk)
            ) { (call: Call, user: Principal, request: BulkRequest) -> ItemList<BulkResult> in
                let run = BulkRun(
                    change: try request.change(), reason: request.reason,
                    key: call.idempotencyKey, user: user, services: call.services)
                return ItemList(try await run.perform(on: request.conversations))
            })
    }
}

extension Permission {
    static let actInBulk = Permission("conversations.bulk", roles: [.admin, .supervisor])
}
