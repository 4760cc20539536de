import AppCore
import Database
import JSONDocuments

/// The optional permissions of the built-in role whose id the document has.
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
    private static let defaults = [
        "agent": ["conversations.history", "conversations.search", "conversations.share", "customers.edit"]
    ]
    /// `accounts` is recorded after its last script, so it is missing only in a new installation.
    static let migration = """
        CREATE TABLE role_defaults (role text, permission text, PRIMARY KEY (role, permission));
        INSERT INTO role_defaults SELECT 'agent', unnest(ARRAY[
            'conversations.history', 'conversations.search', 'conversations.share', 'customers.edit'])
        WHERE NOT EXISTS (SELECT FROM migrations WHERE feature = 'accounts');
        """
    /// Stores that the agents of a release without these permissions have none, so that an upgrade grants nothing.
    static let withheldPermissions = """
        INSERT INTO configuration (kind, id, version, document, search_text)
        SELECT 'role-options', 'agent', 0, '{"permissions":[]}', 'agent'
        WHERE NOT EXISTS (SELECT FROM role_defaults) ON CONFLICT DO NOTHING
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
            "SELECT id, document->'permissions' AS permissions FROM configuration WHERE kind = \(info.path)")
        return try rows.reduce(into: defaults) { $0[try $1.get("id")] = try $1.json("permissions", as: [String].self) }
    }
}
