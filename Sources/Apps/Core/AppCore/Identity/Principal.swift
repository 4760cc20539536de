/// The cluster's roles that a user can have. Each is also a built-in role of the applications.
package enum ClusterRole: String, Choice {
    case admin, supervisor, agent, integration, reporting, compliance, rulesAuthor
}

/// The built-in roles that are no cluster roles.
package enum ExtraRole: String, CaseIterable, Sendable {
    case analyst, qualityAdmin, qualityEvaluator, planner, businessUser

    /// The role also has the permissions of these.
    package var clusterRoles: [ClusterRole] { self == .businessUser ? [] : [.reporting] }
}
/// The right to use some of the applications' routes.
package struct Permission: Sendable {
    package let id: String
    /// The built-in roles that have it.
    package let roles: [ClusterRole]
    package let extraRoles: [ExtraRole]
    /// The built-in roles for which an administrator can switch it on and off.
    package let optionalRoles: [ClusterRole]
    /// Whether the token of a desktop that is embedded in another site keeps it.
    package let isEmbeddable: Bool

    package init(
        _ id: String, roles: [ClusterRole], extraRoles: [ExtraRole] = [], optionalRoles: [ClusterRole] = [],
        isEmbeddable: Bool = false
    ) {
        self.optionalRoles = optionalRoles
        self.isEmbeddable = isEmbeddable
        self.id = id
        self.roles = roles
        self.extraRoles = ExtraRole.allCases.filter {
            extraRoles.contains($0) || $0.clusterRoles.contains(where: roles.contains)
        }
    }

    package static let useDesktop = Permission("desktop.use", roles: [.agent], isEmbeddable: true)
    package static let readAudit = Permission("audit.read", roles: [.admin])
    package static let readMetrics = Permission("metrics.read", roles: [.admin, .reporting])
    package static let exportCustomers = Permission("customers.export", roles: [.admin, .compliance])
    package static let manageBackups = Permission("backups.manage", roles: [.admin])
    package static let readHistory = optionalForAgents("conversations.history")
    package static let searchConversations = optionalForAgents("conversations.search")
    package static let shareConversations = optionalForAgents("conversations.share")
    package static let editCustomers = optionalForAgents("customers.edit")
    package static let redactMessages = Permission(
        "messages.redact", roles: [.admin, .supervisor, .compliance], optionalRoles: [.agent], isEmbeddable: true)
    static let moveTestClock = Permission("testClock.move", roles: [.admin])

    private static func optionalForAgents(_ id: String) -> Permission {
        Permission(id, roles: [.admin, .supervisor], optionalRoles: [.agent], isEmbeddable: true)
    }
}

/// A signed-in user, or the bearer of a token.
package struct Principal: Codable, Sendable, Hashable {
    /// The subject of the user's tokens. For an agent it is the agent's id in the cluster.
    package let id: String
    package let name: String
    package let clusterRoles: [ClusterRole]
    /// `*` stands for all divisions.
    package let divisions: [String]
    package let permissions: [String]
    /// The token that the caller presented, if it did not sign in.
    var bearerToken: String?
    /// The right by which an agent's token reads others' conversations. Only ``Services/reading(_:as:_:)`` sets it.
    var lookUpRight: String?

    package init(id: String, name: String, clusterRoles: [ClusterRole], divisions: [String], permissions: [String]) {
        self.id = id
        self.name = name
        self.clusterRoles = clusterRoles
        self.divisions = divisions
        self.permissions = permissions
    }

    /// The roles of the user's tokens, with the rights that the cluster adds to the role agent.
    var tokenRoles: [String] {
        let rights = [
            has(.editCustomers) ? "agent.customers" : nil, has(.redactMessages) ? "agent.redact" : nil, lookUpRight,
        ].compactMap(\.self)
        return clusterRoles.map(\.rawValue) + (clusterRoles.contains(.agent) ? rights : [])
    }

    package var seesAllDivisions: Bool { clusterRoles.contains(.admin) || divisions.contains("*") }

    /// Whether the user may see something of this division. Nil is shared by all.
    package func sees(_ division: String?) -> Bool { seesAllDivisions || division.map(divisions.contains) ?? true }

    /// Refuses to let a user change a document without a division, unless the user has access to all.
    package func requireOwn(_ document: some ConfigurationKind) throws {
        guard seesAllDivisions || document.division.map(divisions.contains) == true else {
            throw Problem.forbidden(
                "This \(type(of: document).info.singular) is shared, and needs access to all divisions.")
        }
    }

    package func has(_ permission: Permission) -> Bool { permissions.contains(permission.id) }

    package func require(_ permission: Permission) throws {
        guard has(permission) else {
            throw Problem.forbidden("Your roles do not have the permission \(permission.id).")
        }
    }
}
