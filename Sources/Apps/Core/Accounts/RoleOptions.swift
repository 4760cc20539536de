import AppCore
import Database
import JSONDocuments

/// The optional permissions of the built-in role whose id the document has.
///
/// Without a document, a role has those that the installation was created with, so an upgrade grants none.
struct RoleOptions: StandbyKind {
    static let lastingChanges: LastingChanges = [.creation, .changeAndDeletion]
    static let info = KindInfo(
        path: "role-options", title: "Role options", singular: "set of role options",
        description: "Replaces the default optional permissions of the built-in role agent.", read: .manageUsers,
        write: .manageUsers)
    static let rules = [
        "permissions": FieldRule(
            .identifier, note: "The optional permissions that are switched on.", count: 0...200, unique: "")
    ]
    /// `accounts` is recorded after its last script, so it is missing only in a new installation. After a release,
    /// give further permissions their defaults in a new script with the same condition.
    static let migration = """
        CREATE TABLE role_defaults (role text, permission text, PRIMARY KEY (role, permission));
        INSERT INTO role_defaults SELECT 'agent', unnest(ARRAY[
            'conversations.history', 'conversations.search', 'conversations.share', 'customers.edit'])
        WHERE NOT EXISTS (SELECT FROM migrations WHERE feature = 'accounts');
        """

    let permissions: [String]

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let new else { return }
        let optional = services.permissions.filter { $0.optionalRoles.contains { $0.rawValue == id } }.map(\.id)
        guard !optional.isEmpty else { throw Problem.invalid("/id", "must be a built-in role with options: agent") }
        let problems = new.permissions.indices.filter { !optional.contains(new.permissions[$0]) }.map {
            FieldProblem("/permissions/\($0)", "must be one of \(optional.sorted().joined(separator: ", "))")
        }
        guard problems.isEmpty else { throw Problem.invalid(problems) }
    }

    /// Returns the optional permissions that are switched on, by role.
    static func inForce(in database: some SQLExecutor) async throws -> [String: [String]] {
        let rows = try await database.query(
            """
            SELECT id AS role, json_array_elements_text(document->'permissions') AS permission
            FROM configuration WHERE kind = \(info.path)
            UNION ALL SELECT role, permission FROM role_defaults
            WHERE NOT EXISTS (SELECT FROM configuration WHERE kind = \(info.path) AND id = role)
            """)
        return try rows.reduce(into: [:]) { found, row in
            found[try row.get("role", as: String.self), default: []].append(try row.get("permission"))
        }
    }
}
