import AppCore
import JSONDocuments

/// A custom role: rights at the cluster, and a chosen set of the applications' permissions.
struct Role: ConfigurationKind {
    static let info = KindInfo(
        path: "roles", title: "Roles", singular: "role",
        description:
            "Custom roles, in addition to the built-in ones: admin, supervisor, agent, integration, reporting, "
            + "compliance and rulesAuthor.",
        read: .manageUsers, write: .manageUsers)
    static let rules = [
        "name": FieldRule(.text(1...100)),
        "clusterRoles": FieldRule(note: "The role's rights in routing.", standard: [], count: 0...7, unique: ""),
        "permissions": FieldRule(
            .identifier, note: "The role's rights in the applications.", standard: [], count: 0...50, unique: "",
            references: "permissions"),
    ]

    let name: String
    let clusterRoles: [ClusterRole]
    let permissions: [String]

    static func problems(ofID id: String) -> [FieldProblem] {
        ClusterRole(rawValue: id) == nil ? [] : [FieldProblem("/id", "belongs to a built-in role")]
    }

    func problems(checkedWith services: Services) -> [FieldProblem] {
        permissions.enumerated().compactMap { index, id in
            guard services.permissions.contains(where: { $0.id == id }) else {
                let known = services.permissions.map(\.id).sorted().joined(separator: ", ")
                return FieldProblem("/permissions/\(index)", "must be one of \(known)")
            }
            // These reach across divisions, and the first lets its holder become an administrator.
            let needsAdmin = [Permission.manageUsers.id, Permission.readAudit.id].contains(id)
            return needsAdmin && !clusterRoles.contains(.admin)
                ? FieldProblem("/permissions/\(index)", "requires the cluster role admin") : nil
        }
    }
}

extension ConfigurationStore<Role> {
    /// Returns a built-in or custom role.
    func role(_ id: String, _ permissions: [Permission]) async throws -> Role? {
        guard let builtIn = ClusterRole(rawValue: id) else { return try await document(id) }
        return Role(
            name: id, clusterRoles: [builtIn], permissions: permissions.filter { $0.roles.contains(builtIn) }.map(\.id))
    }
}
