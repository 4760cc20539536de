import AppCore

/// Users, roles and sign-in.
package enum Accounts: Feature {
    package static let name = "accounts"
    package static let isRequired = true
    package static let permissions = [Permission.manageUsers]
    package static let migrations = [
        """
        CREATE TABLE users (
            id text COLLATE "C" PRIMARY KEY,
            version bigint NOT NULL,
            username text NOT NULL,
            name text NOT NULL,
            roles text[] NOT NULL,
            divisions text[] NOT NULL,
            disabled boolean NOT NULL,
            password_hash text
        );
        CREATE UNIQUE INDEX users_by_username ON users (lower(username));
        CREATE TABLE sessions (
            id text PRIMARY KEY,
            user_id text COLLATE "C" NOT NULL REFERENCES users ON DELETE CASCADE,
            created_at timestamptz NOT NULL,
            used_at timestamptz NOT NULL
        );
        CREATE INDEX sessions_by_user ON sessions (user_id);
        """
    ]

    /// Users are staff, not customers.
    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }

    package static func install(in registry: inout Registry, _ services: Services) async throws {
        let roles = ConfigurationStore<Role>(services)
        let sessions = Sessions(services, roles: roles)
        let users = Users(services: services, roles: roles)
        let setup = SetupRoutes(users: users, sessions: sessions)
        services.sessions = sessions
        registry.add(roles)
        registry.routes +=
            SessionRoutes(users: users, sessions: sessions).routes + setup.routes + UserRoutes(users: users).routes
        try await setup.printLinkIfRequired(services)
    }
}

extension Permission {
    static let manageUsers = Permission("users.manage", roles: [.admin])
}
