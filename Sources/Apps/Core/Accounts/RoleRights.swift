import AppCore
import Database
import Foundation

/// Resolves roles to their rights.
struct RoleRights: Sendable {
    enum Source {
        /// Includes the uncommitted roles of the caller's configuration batch.
        case database
        /// Also works in an outage. A role that was missing before the rights were read is looked up again.
        case copy(rightsReadAt: Date)
    }

    private let store: ConfigurationStore<Role>
    let custom: StandbyCopy<Role>
    /// The optional permissions that are switched on, by role.
    let options: StandbyCopy<[String]>
    private let builtIn: [String: Role]
    private let rolesWithOptions: Set<String>

    init(_ services: Services, roles: ConfigurationStore<Role>) {
        store = roles
        custom = roles.standbyCopy { _ in CredentialWatch.recheck(nil, services) }
        options = StandbyCopy(
            RoleOptions.info.path, services, topics: [ConfigurationStore<RoleOptions>.topic],
            didInvalidate: { _ in CredentialWatch.recheck(nil, services) },
            load: { _ in try await RoleOptions.inForce(in: services.database) })
        rolesWithOptions = Set(services.permissions.flatMap(\.optionalRoles).map(\.rawValue))
        var builtIn: [String: Role] = [:]
        for role in ClusterRole.allCases {
            let permissions = services.permissions.filter { $0.roles.contains(role) }.map(\.id)
            builtIn[role.rawValue] = Role(name: role.rawValue, clusterRoles: [role], permissions: permissions)
        }
        for role in ExtraRole.allCases {
            let permissions = services.permissions.filter { $0.extraRoles.contains(role) }.map(\.id)
            builtIn[role.rawValue] = Role(
                name: role.rawValue, clusterRoles: role.clusterRoles, permissions: permissions)
        }
        self.builtIn = builtIn
    }

    /// A custom role that was deleted grants nothing.
    func principal(
        id: String, name: String, _ rights: Rights, from source: Source, adding extra: [Permission] = []
    ) async throws -> Principal {
        var granted: [Role] = rights.roles.compactMap { builtIn[$0] }
        for id in rights.roles where builtIn[id] == nil {
            if let role = try await role(id, from: source) { granted.append(role) }
        }
        var allowed: [String] = granted.flatMap(\.permissions) + extra.map(\.id)
        for id in rights.roles where rolesWithOptions.contains(id) { allowed += try await options(of: id) }
        return Principal(
            id: id, name: name, clusterRoles: ClusterRole.allCases.filter(granted.flatMap(\.clusterRoles).contains),
            divisions: rights.divisions, permissions: Set(allowed).sorted())
    }

    /// Returns none if an outage has left them unknown, so that agents keep working.
    private func options(of role: String) async throws -> [String] {
        do { return try await options.read(role).value ?? [] } catch DatabaseError.unavailable { return [] }
    }

    private func role(_ id: String, from source: Source) async throws -> Role? {
        guard case .copy(let time) = source else { return try await store.document(id) }
        return try await custom.read(id) { $0.value != nil || $0.readAt >= time }.value
    }

    func mayHaveChanged(_ roles: [String], since time: Date) -> Bool {
        roles.contains { builtIn[$0] == nil && custom.changes.mayHaveChanged($0, since: time) }
            || roles.contains { rolesWithOptions.contains($0) && options.changes.mayHaveChanged($0, since: time) }
    }
}
