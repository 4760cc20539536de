import AppCore
import Database
import JSONDocuments

/// The roles whose holders must sign in with a second factor.
///
/// It is no `StandbyKind`, so that its signal names no document and all sessions are checked again.
struct SignInPolicy: ConfigurationKind {
    static let lastingChanges: LastingChanges = [.creation, .changeAndDeletion]
    static let info = KindInfo(
        path: "sign-in-policies", title: "Sign-in policy", singular: "sign-in policy",
        description: "The roles that need two-factor sign-in. Its one document has the id default.",
        read: .manageUsers, write: .manageUsers)
    static let rules = [
        "secondFactorRoles": FieldRule(
            .identifier, title: "Roles that need two-factor sign-in",
            note: "admin includes the custom roles with that cluster role. Sessions without a second factor end.",
            standard: [], count: 0...200, unique: "", references: "roles")
    ]
    /// An expression for the list of those roles.
    static var requiringRoles: SQL {
        """
        (WITH listed AS (
            SELECT json_array_elements_text(document->'secondFactorRoles') AS role
            FROM configuration WHERE kind = \(info.path))
        SELECT to_json(ARRAY(SELECT role FROM listed UNION SELECT id COLLATE "default" FROM configuration
            WHERE kind = \(Role.info.path) AND 'admin' IN (SELECT role FROM listed)
              AND (document->'clusterRoles')::jsonb @> '"admin"')))
        """
    }

    let secondFactorRoles: [String]

    var newValues: [String] { secondFactorRoles.isEmpty ? [] : ["/secondFactorRoles"] }

    static func problems(ofID id: String) -> [FieldProblem] {
        id == "default" ? [] : [FieldProblem("/id", "must be default")]
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        try await ConfigurationStore<Role>(services)
            .requireKnown(
                new?.secondFactorRoles ?? [], besides: old?.secondFactorRoles, at: "/secondFactorRoles", in: transaction
            )
    }
}

extension User {
    /// Roles from every source count, so that the way of signing in makes no difference.
    func hasRole(among ids: [String]) -> Bool { !ids.isEmpty && allRights.roles.contains(where: ids.contains) }
}
