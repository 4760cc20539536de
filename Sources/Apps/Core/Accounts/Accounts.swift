import Alerts
import AppCore

/// Users, roles, sign-in, provisioning and OAuth clients.
package enum Accounts: Feature {
    package static let name = "accounts"
    package static let storedData: [DataKind] = [
        .configured("users", "client_secrets", "user_identities", "user_grants", "scim_resources", "scim_members"),
        .configured("departures", "user_languages"),
        .working.tables("password_links", bound: "At most four for each user"),
        .working.tables("sessions", bound: "The latest sessions of each user")
            .tables("revoked_tokens", bound: "Until the token expires").tables("role_defaults", bound: "Fixed rows"),
        .configured("second_factors", "recovery_codes"),
        .working.tables("wrong_codes", bound: "One row for each user")
            .tables("used_challenges", "saml_arrivals", bound: "Until a sign-in after their expiry"),
    ]
    package static let isRequired = true
    package static let permissions = [Permission.manageUsers, .provisionUsers, .readLeavers]
    /// A restore must not revive a session or a link that has ended since the backup.
    package static let transientTables = ["sessions", "saml_arrivals"]
    package static let progressTables = ["password_links"]
    package static let automaticTables = ["role_defaults"]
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
        """,
        AccountLinks.schema, ClientSecrets.schema, SCIMStore.schema,
        "CREATE INDEX CONCURRENTLY IF NOT EXISTS users_admins ON users (id) WHERE 'admin' = ANY(roles)",
        "CREATE INDEX CONCURRENTLY IF NOT EXISTS grants_admins ON user_grants (user_id) WHERE 'admin' = ANY(roles)",
        RoleOptions.migration,
        SecondFactors.schema + UsedChallenges.schema + SAMLSignOn.schema,
        PasswordLinks.schema + Leavers.schema,
        UserLanguages.schema,
        RoleOptions.withheldPermissions, PasswordBans.sessionMigration,
    ]

    /// Users are staff, not customers.
    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any RevocationSource.Type).self, by: Self.self)
        declarations.provide((any ReturnedSecrets.Type).self, by: Self.self)
    }

    package static func install(in registry: inout Registry, _ services: Services) {
        let roles = ConfigurationStore<Role>(services)
        let providers = ConfigurationStore<IdentityProvider>(services)
        let clients = ConfigurationStore<OAuthClient>(services)
        let rights = RoleRights(services, roles: roles)
        let tokens = AccessTokens(services, clients: clients, roles: rights)
        let sessions = Sessions(services, roles: rights, accessTokens: tokens)
        let users = Users(services: services, roles: roles)
        let setup = SetupRoutes(users: users, sessions: sessions)
        services.sessions = sessions
        registry.add(roles)
        registry.add(ConfigurationStore<RoleOptions>(services))
        registry.batchKinds.append(users)
        let mappings = ConfigurationStore<GroupMapping>(services)
        registry.add(providers)
        registry.add(mappings)
        registry.add(clients)
        let secrets = ClientSecrets(services: services, clients: clients)
        registry.add(ConfigurationStore<SignInPolicy>(services))
        let passwords = PasswordChecks(users: users, providers: providers)
        registry.routes += SessionRoutes(users: users, sessions: sessions, passwords: passwords).routes
        registry.routes += SecondStepRoutes(users: users, sessions: sessions, passwords: passwords).routes
        registry.routes += FactorRoutes(users: users, sessions: sessions, passwords: passwords).routes
        registry.routes += SessionListRoutes(users: users, sessions: sessions).routes
        registry.routes += setup.routes + UserRoutes(users: users).routes + [PeopleImport.route(users)]
        registry.add(ConfigurationStore<AccountSender>(services))
        registry.routes +=
            InvitationRoutes(users: users).routes + PasswordLinkRoutes(users: users, passwords: passwords).routes
        registry.routes += LeavingRoutes(users: users).routes
        registry.routes += SignOnRoutes(users: users, sessions: sessions, providers: providers).routes
        registry.routes += ClientSecretRoutes(secrets: secrets).routes
        registry.routes += TokenRoutes(secrets: secrets, tokens: tokens).routes
        let directory = SCIMStore(users: users, mappings: mappings)
        registry.routes += SCIMRoutes(store: directory, secrets: secrets).routes
        registry.add(sessions.desktops)
        registry.add(ConfigurationStore<OrganizationProfile>(services))
        registry.routes += OrganizationRoutes.routes
        let embedding = EmbedRoutes(sessions: sessions)
        registry.routes += embedding.routes
        registry.frameAncestors = embedding.frameAncestors
        registry.jobs += UserAgents(users: users).jobs + LinkMail(users: users).jobs + [directory.completion]
        registry.startupJobs.append(SCIMStore.completionName)
        registry.backgroundTasks += [sessions.accounts.run, sessions.standbyDesktops.run, rights.custom.run]
        registry.backgroundTasks += tokens.backgroundTasks + [rights.options.run]
        registry.startupSteps.append { try await setup.printLinkIfRequired(services) }
    }
}

extension Permission {
    static let manageUsers = Permission("users.manage", roles: [.admin])
    static let readLeavers = Permission(
        "leavers.read", roles: [.admin, .supervisor, .agent, .reporting, .rulesAuthor])
    static let provisionUsers = Permission("users.provision", roles: [.admin])
}
