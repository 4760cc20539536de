import AppCore
import Database
import JSONDocuments

/// A custom role: rights at the cluster, and a chosen set of the applications' permissions.
struct Role: StandbyKind {
    static let lastingChanges: LastingChanges = [.creation, .changeAndDeletion]
    static let info = KindInfo(
        path: "roles", title: "Roles", singular: "role",
        description:
            "Custom roles, in addition to the built-in ones: admin, supervisor, agent, integration, reporting, "
            + "analyst, qualityAdmin, qualityEvaluator, planner, businessUser, compliance and rulesAuthor.",
        read: .manageUsers, write: .manageUsers)
    static let rules = [
        "name": FieldRule(.text(1...100)),
        "clusterRoles": FieldRule(note: "The role's rights in routing.", standard: [], count: 0...7, unique: ""),
        "permissions": FieldRule(
            .identifier, note: "The role's rights in the applications.", standard: [], count: 0...200, unique: "",
            references: "permissions"),
    ]

    let name: String
    let clusterRoles: [ClusterRole]
    let permissions: [String]

    /// Whether its holders can give themselves and others any right.
    var isAdministrator: Bool { clusterRoles.contains(.admin) && permissions.contains(Permission.manageUsers.id) }

    static func problems(ofID id: String) -> [FieldProblem] {
        ClusterRole(rawValue: id) == nil && ExtraRole(rawValue: id) == nil
            ? [] : [FieldProblem("/id", "belongs to a built-in role")]
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        let users = Users(services: services, roles: ConfigurationStore(services))
        if old?.isAdministrator == true, new?.isAdministrator != true {
            try await transaction.lock("users")
            try await users.keepingAdministrator(formerRole: id, in: transaction) {}
        }
        guard old?.clusterRoles.contains(.agent) == true, new?.clusterRoles.contains(.agent) != true else { return }
        try await UserAgents(users: users).schedule(holdersOf: id, in: transaction)
    }

    func problems(checkedWith services: Services) -> [FieldProblem] {
        permissions.enumerated().compactMap { index, id in
            guard services.permissions.contains(where: { $0.id == id }) else {
                let known = services.permissions.map(\.id).sorted().joined(separator: ", ")
                return FieldProblem("/permissions/\(index)", "must be one of \(known)")
            }
            // These reach across divisions, and all but the last let their holder become an administrator.
            let reserved: [Permission] = [.manageUsers, .provisionUsers, .manageBackups, .readAudit]
            let needsAdmin = reserved.contains { $0.id == id }
            return needsAdmin && !clusterRoles.contains(.admin)
                ? FieldProblem("/permissions/\(index)", "requires the cluster role admin") : nil
        }
    }
}

extension ConfigurationStore<Role> {
    /// Returns whether one of the roles is this cluster role or includes it.
    func include(_ wanted: ClusterRole, among ids: [String], in database: some SQLExecutor) async throws -> Bool {
        if ids.contains(wanted.rawValue)
            || ids.contains(where: { ExtraRole(rawValue: $0)?.clusterRoles.contains(wanted) == true })
        {
            return true
        }
        for id in ids where ClusterRole(rawValue: id) == nil {
            if try await document(id, in: database)?.clusterRoles.contains(wanted) == true { return true }
        }
        return false
    }

    /// Refuses an unknown role, unless the change is forced. Such a role grants nothing.
    /// - Parameter held: the roles before the change, which may have been deleted since.
    func requireKnown(
        _ ids: [String], besides held: [String]? = nil, at pointer: String = "/roles", in transaction: Transaction
    ) async throws {
        guard ChangeMode.current != .force else { return }
        for (index, id) in ids.enumerated() where ClusterRole(rawValue: id) == nil && ExtraRole(rawValue: id) == nil {
            if held?.contains(id) == true { continue }
            guard try await document(id, in: transaction) != nil else {
                throw Problem.invalid("\(pointer)/\(index)", "is neither a built-in nor a custom role")
            }
        }
    }
}
