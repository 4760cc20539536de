import AppCore
import Database
import Foundation
import TandemSDK

/// Issues and checks session cookies.
///
/// Checks use a copy of the users and their sessions. While PostgreSQL is down, a cookie is honoured for 12 hours after
/// its last check, so that agents keep working.
final class Sessions: SessionAuthenticator {
    /// The party that checked a session's second factor.
    enum FactorSource: String, SQLParameter {
        case own, provider
    }

    /// Its signals name a changed user as `id`, or an ended `session` and its `user`. Earlier releases name nothing.
    static let topic = "sessions"

    private static let purpose = "session"
    /// A session's use is stored at most this often.
    private static let useInterval: TimeInterval = 60
    /// How long a session lasts without use, and how long a cookie is honoured without a check.
    static let idleLimit: TimeInterval = 12 * 3_600
    static let lifetime: TimeInterval = 30 * 86_400
    /// A cookie that was checked longer ago than this is replaced.
    private static let renewal: TimeInterval = 300
    /// The most sessions of one user; signing in ends the least recently used ones.
    private static let sessionsPerUser = 20
    private static let userAgentLimit = 300
    private static let hasEnded = Problem.unauthorized("The session has ended. Sign in again.")
    private static let unchecked = Problem.unavailable(
        "Your session cannot be checked until the database is available again.")

    let desktops: ConfigurationStore<EmbeddedDesktop>
    let standbyDesktops: StandbyCopy<EmbeddedDesktop>
    let accounts: StandbyCopy<LiveSessions.Account>
    private let live: LiveSessions
    /// The sessions that have signed out, which `accounts` lists until its next load.
    private let ended: ChangeJournal
    let services: Services
    private let roles: RoleRights
    private let workingAgents = ExpiringCache<String, Bool>(lifetime: 5, capacity: 50_000)
    private let accessTokens: AccessTokens
    private let subscription: Hub.Subscription

    init(_ services: Services, roles: RoleRights, accessTokens: AccessTokens) {
        self.services = services
        self.roles = roles
        self.accessTokens = accessTokens
        desktops = ConfigurationStore(services)
        standbyDesktops = desktops.standbyCopy { _ in CredentialWatch.recheck(nil, services) }
        live = LiveSessions(services)
        accounts = StandbyCopy(
            "users", services,
            topics: [
                Self.topic, ConfigurationStore<IdentityProvider>.topic, ConfigurationStore<GroupMapping>.topic,
                ConfigurationStore<SignInPolicy>.topic,
            ],
            didInvalidate: { CredentialWatch.recheck($0, services) }, load: live.load)
        ended = ChangeJournal("ended-sessions", services)
        subscription = services.hub.subscribe(to: Self.topic) { [ended] update in
            guard case .signal(let signal) = update, let session = signal.details["session"] else { return }
            if !ended.names(session) { ended.record(session) }
            CredentialWatch.recheck(signal.details["user"], services)
        }
    }

    func desktop(_ id: String) async throws -> EmbeddedDesktop? {
        try await desktops.document(id, orFrom: standbyDesktops)
    }

    /// Starts a session and sets its cookie on the response. Every way of signing in ends here.
    /// - Parameters:
    ///   - provider: the identity provider that signed the user in; nil for a password.
    ///   - isConfirmed: whether the user has just proved their identity.
    /// - Throws: ``PendingSignIn/required``, after setting that cookie instead, if a second factor is missing.
    func begin(
        for user: User, _ call: Call, provider: String? = nil, lifetime: TimeInterval = Sessions.lifetime,
        secondFactor: FactorSource? = nil, isConfirmed: Bool = true
    ) async throws -> SessionCookie {
        try await Revocations(services).awaitLost()
        if secondFactor == nil {
            try await requireNoSecondStep(for: user, provider: provider, lifetime: lifetime, call)
        }
        let userAgent: String? = call.request.headers[.userAgent].map {
            String(decoding: $0.utf8.prefix(Self.userAgentLimit), as: UTF8.self)
        }
        let id = Signer.randomID()
        let now = services.now
        let surplus = try await services.database.query(
            """
            WITH begun AS (
                INSERT INTO sessions VALUES (\(id), \(user.id), \(now), \(now), \(provider), \(now + lifetime),
                    \(secondFactor), \(isConfirmed ? now : nil), \(userAgent), \(call.client)))
            DELETE FROM sessions WHERE id IN (
                SELECT id FROM sessions WHERE user_id = \(user.id)
                ORDER BY used_at DESC OFFSET \(Self.sessionsPerUser - 1))
            RETURNING id, used_at > \(now - Self.idleLimit) AS was_open
            """)
        for row in surplus where try row.get("was_open", as: Bool.self) {
            announceEnd(of: try row.get("id"), user: user.id)
        }
        let reading = try await accounts.read(user.id) { _ in false }
        guard reading.isCurrent else { throw Self.unchecked }
        guard let account = reading.value, account.sessions[id] != nil else { throw Self.hasEnded }
        let cookie = try await cookie(for: account, session: id, provider: provider, checkedAt: reading.readAt)
        call.setSessionCookie(try services.signer.sign(cookie.fitted(services.permissions), for: Self.purpose))
        PendingSignIn.end(call)
        return cookie
    }

    private func requireNoSecondStep(
        for user: User, provider: String?, lifetime: TimeInterval, _ call: Call
    ) async throws {
        let status = try await SecondFactors(services).status(of: user.id)
        guard status.isRequired || !status.factors.isEmpty else { return }
        guard let stored = try await Users(services: services, roles: ConfigurationStore(services)).find(id: user.id)
        else { throw Self.hasEnded }
        try PendingSignIn.begin(
            for: stored, hasFactor: !status.factors.isEmpty, provider: provider, sessionLifetime: lifetime, call)
        throw PendingSignIn.required
    }

    /// Ends the caller's session, if it has one.
    func end(_ call: Call) async throws {
        call.setSessionCookie(nil)
        PendingSignIn.end(call)
        let embedded = call.bearerToken.flatMap { EmbedToken(text: $0, services) }
        guard let cookie = embedded?.session ?? call.sessionCookie.flatMap(read) else { return }
        try await Self.delete(where: "id = \(cookie.session)", services, in: services.database)
        announceEnd(of: cookie.session, user: cookie.principal.id)
    }

    func announceEnd(of session: String, user: String) {
        services.hub.publish(Signal("changed", on: Self.topic, ["session": session, "user": user]))
    }

    func authenticate(cookie text: String) async throws -> (principal: Principal, renewedCookie: String?) {
        let (presented, current) = try await check(text)
        // Rights that were narrowed during an outage must not reach the cookie.
        guard current.checkedAt != presented.checkedAt else { return (current.principal, nil) }
        let renewed = current.fitted(services.permissions)
        let isFresh = renewed.principal == presented.principal && current.checkedAt < presented.checkedAt + Self.renewal
        // An instance that restarts in an outage would refuse the presented cookie, but not the new one.
        let isSuperseded = predatesChange(presented) && !predatesChange(renewed)
        return (
            current.principal, isFresh && !isSuperseded ? nil : try services.signer.sign(renewed, for: Self.purpose)
        )
    }

    /// Returns the cookie as it was presented, and as it is now.
    func check(_ text: String) async throws -> (presented: SessionCookie, current: SessionCookie) {
        guard let presented = read(text) else {
            throw Problem.unauthorized("The session cookie is not valid. Sign in again.")
        }
        let checked = try await current(presented)
        return (presented, checked)
    }

    /// Returns the session of an embedded desktop as it is now, with the rights that its token may have.
    func check(_ token: EmbedToken) async throws -> SessionCookie {
        guard services.now < token.expires else { throw Problem.unauthorized("The token has expired. Sign in again.") }
        do {
            let desktop = try await standbyDesktops.read(token.desktop) { $0.value != nil }
            guard desktop.value != nil else {
                let mayBeNew = !desktop.isCurrent && desktop.readAt < token.expires - EmbedToken.lifetime
                throw mayBeNew ? Self.unchecked : Problem.unauthorized("This embedded desktop has been removed.")
            }
        } catch DatabaseError.unavailable where !standbyDesktops.isLoaded {
            if standbyDesktops.changes.mayHaveChanged(token.desktop, since: token.session.checkedAt) {
                throw Self.unchecked
            }
        }
        return try await current(token.session).limitedToDesktop(services.permissions)
    }

    private func current(_ presented: SessionCookie) async throws -> SessionCookie {
        let id = presented.session
        let user = presented.principal.id
        let now = services.now
        guard !ended.names(id) else { throw Self.hasEnded }
        let reading: StandbyCopy<LiveSessions.Account>.Reading
        do {
            reading = try await accounts.read(user) { $0.value?.sessions[id]?.isOpen(at: now) == true }
        } catch DatabaseError.unavailable where !accounts.isLoaded && now < presented.checkedAt + Self.idleLimit {
            return try await confirmedByCluster(presented)
        }
        guard reading.isCurrent else { return try await confirmed(presented, inOutageBy: reading) }
        guard let account = reading.value, let session = account.sessions[id] else { throw Self.hasEnded }
        if session.usedAt + Self.useInterval < now { live.recordUse(of: presented, at: now) }
        // Stores the use at once, before another instance can find the session idle for too long.
        if session.usedAt + Self.idleLimit / 2 < now { _ = try await accounts.read(user) { _ in false } }
        return try await cookie(for: account, session: id, provider: presented.provider, checkedAt: reading.readAt)
    }

    /// The rights always come from the copy. It may lack a session that has just begun on another instance.
    private func confirmed(
        _ presented: SessionCookie, inOutageBy reading: StandbyCopy<LiveSessions.Account>.Reading
    ) async throws -> SessionCookie {
        guard services.now < presented.checkedAt + Self.idleLimit else { throw Self.unchecked }
        let isListed = reading.value?.sessions[presented.session] != nil
        guard isListed || reading.readAt < presented.checkedAt else { throw Self.hasEnded }
        // Unlike the times, the versions do not depend on the other instance's clock.
        guard let account = reading.value, isListed || presented.userVersion ?? account.version == account.version
        else { throw Self.unchecked }
        return try await cookie(
            for: account, session: presented.session, provider: presented.provider, checkedAt: presented.checkedAt)
    }

    /// An instance that started in the outage knows no users. But a disabled, deleted or demoted user's agent is taken
    /// offline, so the cluster can vouch for the agents at work, though not for their other rights.
    private func confirmedByCluster(_ cookie: SessionCookie) async throws -> SessionCookie {
        let id = cookie.principal.id
        guard !live.wasMissing(cookie) else { throw Self.hasEnded }
        guard !predatesChange(cookie) else { throw Self.unchecked }
        try services.rightsRelay.requireContact()
        let isWorking = try await workingAgents.value(for: id, now: services.now) {
            let agent = try await services.cluster.client(for: .accounts).ifPresent { try await $0.agent(id) }
            return agent.map { $0.presenceValue != .offline } ?? false
        }
        guard isWorking, let limited = try? cookie.limitedToDesktop(services.permissions) else { throw Self.unchecked }
        return cookie.roles == limited.roles ? cookie : limited
    }

    private func predatesChange(_ cookie: SessionCookie) -> Bool {
        accounts.changes.mayHaveChanged(cookie.principal.id, since: cookie.checkedAt)
            || ended.mayHaveChanged(cookie.session, since: cookie.checkedAt)
            || roles.mayHaveChanged(cookie.sourceRoles ?? cookie.roles, since: cookie.checkedAt)
            || (cookie.isAbridged == true && roles.custom.changes.hasChanges(since: cookie.checkedAt))
    }

    func authenticate(accessToken: String) async throws -> Principal {
        if let token = EmbedToken(text: accessToken, services) { return try await check(token).principal }
        return try await accessTokens.principal(of: accessToken)
    }

    func currentPrincipal(_ id: String) async throws -> Principal? {
        let rows = try await services.database.query(
            "SELECT to_json(users) AS json, password_hash FROM user_details users WHERE id = \(id) AND NOT disabled")
        guard let row = rows.first else { return try await accessTokens.principal(ofSubject: id) }
        let user = try StoredUser(row).user
        return try await roles.principal(id: id, name: user.name, user.allRights, from: .database)
    }

    func users(with permission: Permission) async throws -> [Principal] {
        var found: [Principal] = []
        var decided: [[String]: Bool] = [:]
        let rows = try await services.database.query(
            "SELECT to_json(users) AS json, password_hash FROM user_details users WHERE NOT disabled ORDER BY id")
        for user in try rows.map({ try StoredUser($0).user }) where decided[user.allRights.roles] != false {
            let principal = try await roles.principal(
                id: user.id, name: user.name, user.allRights, from: .database)
            decided[user.allRights.roles] = principal.has(permission)
            if principal.has(permission) { found.append(principal) }
        }
        return found
    }

    func users(
        matching search: UserSearch, with permission: Permission, in division: String?
    ) async throws -> [(user: Principal, username: String)] {
        var found: [(user: Principal, username: String)] = []
        for user in try await search.users(in: division, services.database) {
            let principal = try await roles.principal(id: user.id, name: user.name, user.allRights, from: .database)
            if principal.has(permission), principal.sees(division) { found.append((principal, user.username)) }
        }
        return found
    }

    private func read(_ text: String) -> SessionCookie? {
        services.signer.verify(text, for: Self.purpose, as: SessionCookie.self)
    }

    private func cookie(
        for account: LiveSessions.Account, session: String, provider: String?, checkedAt: Date
    ) async throws -> SessionCookie {
        let user = account.user
        let rights = user.rights(signedInBy: provider)
        let principal = try await roles.principal(
            id: user.id, name: user.name, rights, from: .copy(rightsReadAt: checkedAt))
        return SessionCookie(
            session: session, username: user.username, roles: rights.roles, principal: principal, provider: provider,
            checkedAt: checkedAt, userVersion: account.version, rightsWarning: rights.warning)
    }
}
