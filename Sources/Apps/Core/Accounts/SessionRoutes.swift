import AppCore
import Foundation

/// The signed-in user, as the web app sees it.
struct Session: APIModel {
    struct SessionUser: APIModel {
        let id: String
        let name: String
        let username: String
    }

    static let rules = [
        "inUse": FieldRule(note: "The kinds of configuration and the features that are set up. Absent if unknown."),
        "language": FieldRule(note: "The user's choice for the web app; empty for the browser's. Absent if unknown."),
        "now": FieldRule(note: "The server's time, for countdowns."),
        "provider": FieldRule(note: "The identity provider that signed the user in."),
        "rightsWarning": Rights.warningRule,
        "timeZone": FieldRule(note: "The organization's. Absent if it is UTC, or cannot be read."),
    ]

    let user: SessionUser
    let roles: [String]
    let clusterRoles: [ClusterRole]
    let divisions: [String]
    let permissions: [String]
    let provider: String?
    let rightsWarning: String?
    let now: Date
    let timeZone: String?
    let inUse: [String]?
    let language: String?

    /// - Parameter cookie: nil for the bearer of a token.
    init(_ principal: Principal, cookie: SessionCookie?, _ services: Services) async {
        user = SessionUser(id: principal.id, name: principal.name, username: cookie?.username ?? principal.id)
        roles = cookie?.roles ?? principal.clusterRoles.map(\.rawValue)
        clusterRoles = principal.clusterRoles
        divisions = principal.divisions
        permissions = principal.permissions
        provider = cookie?.provider
        rightsWarning = cookie?.rightsWarning
        async let namesInUse = services.namesInUse()
        async let chosen: String? = try? await withTimeLimit(.seconds(1)) {
            try await UserLanguages(database: services.database).language(of: principal.id)
        }
        // Signing in must work without the cluster.
        let zone: String? = try? await withTimeLimit(.seconds(1)) { try await services.timeZoneName() }
        timeZone = zone == "UTC" ? nil : zone
        inUse = await namesInUse
        language = await chosen
        now = services.now
    }
}

/// Signing in and out, and changing one's password and language.
struct SessionRoutes: Sendable {
    private struct Credentials: APIModel {
        static let rules = ["username": FieldRule(.text(1...200)), "password": FieldRule(.text(1...256))]
        let username: String
        let password: String
    }

    private struct PasswordChange: APIModel {
        static let rules = ["currentPassword": FieldRule(.text(1...256)), "newPassword": FieldRule(Passwords.schema)]
        let currentPassword: String
        let newPassword: String
    }

    private struct LanguageChoice: APIModel {
        static let rules = [
            "language": FieldRule(.text(0...35), note: "A BCP 47 tag; empty for the browser's language.")
        ]
        let language: String
    }

    let users: Users
    let sessions: Sessions
    let passwords: PasswordChecks
    private let queue = SignInQueue()

    init(users: Users, sessions: Sessions, passwords: PasswordChecks) {
        self.users = users
        self.sessions = sessions
        self.passwords = passwords
    }

    var routes: [Route] {
        [
            Route(.post, "/session", "Sign in with a password", access: .open, handler: signIn),
            Route(.get, "/session", "Read the signed-in user", access: .signedIn, handler: read),
            Route(.delete, "/session", "Sign out", access: .open) { call, _ in
                try await sessions.end(call)
                return NoContent()
            },
            Route(.put, "/session/password", "Change your password", access: .signedIn, handler: changePassword),
            Route(.put, "/session/language", "Choose your language", access: .signedIn, handler: chooseLanguage),
        ]
    }

    @Sendable private func signIn(_ call: Call, _: Void, _ credentials: Credentials) async throws -> Session {
        try await Revocations(call.services).awaitLost()
        let user: User? = try await queue.run(for: "\(call.client) \(credentials.username)") {
            let found = try await users.find(username: credentials.username)
            let isValid = try await passwords.verify(credentials.password, of: found, named: credentials.username, call)
            return isValid ? found?.user : nil
        }
        guard let user else {
            throw Problem(401, "wrong-credentials", "Sign-in failed", "The username or the password is wrong.")
        }
        try await passwords.requireAllowed(for: user)
        let cookie = try await sessions.begin(for: user, call)
        return await Session(cookie.principal, cookie: cookie, call.services)
    }

    @Sendable private func read(_ call: Call, _ principal: Principal) async throws -> Session {
        var cookie: SessionCookie?
        if call.bearerToken == nil, let text = call.sessionCookie { cookie = try await sessions.check(text).current }
        return await Session(principal, cookie: cookie, call.services)
    }

    @Sendable private func chooseLanguage(
        _ call: Call, _ principal: Principal, _ choice: LanguageChoice
    ) async throws -> NoContent {
        guard choice.language.isEmpty || choice.language.fits(pattern: "^[a-z]{2,3}(-[A-Za-z0-9]{2,8})*$") else {
            throw Problem.invalid("/language", "must be a language tag such as de or pt-BR, or empty")
        }
        guard try await UserLanguages(database: call.services.database).set(choice.language, of: principal.id) else {
            throw Problem.forbidden("Only a user can choose a language.")
        }
        return NoContent()
    }

    @Sendable private func changePassword(
        _ call: Call, _ principal: Principal, _ change: PasswordChange
    ) async throws -> NoContent {
        guard call.bearerToken == nil, let found = try await users.find(id: principal.id) else {
            throw Problem.forbidden("Only a user who signed in with a password can change it.")
        }
        let user = found.user
        guard try await passwords.verify(change.currentPassword, of: found, named: user.username, call) else {
            throw Problem.invalid("/currentPassword", "is wrong")
        }
        try await passwords.requireAllowed(for: user)
        let input = UserInput(
            username: user.username, name: user.name, roles: user.roles, divisions: user.divisions, disabled: false,
            password: change.newPassword)
        try await users.change(user.id, to: input, by: principal) { current, _ in
            guard current?.version == found.version else {
                throw Problem.conflict("Your account has just changed. Try again.")
            }
        }
        do {
            // The caller's session has passed any second factor, but a password is no fresh proof of one.
            let hasFactor = try await !SecondFactors(users.services).status(of: user.id).factors.isEmpty
            _ = try await sessions.begin(for: user, call, secondFactor: hasFactor ? .own : nil, isConfirmed: !hasFactor)
        } catch let problem as Problem where problem.type == PendingSignIn.required.type {
            // A provider had vouched for the session. The password has changed, and the user must sign in again.
        }
        return NoContent()
    }
}
