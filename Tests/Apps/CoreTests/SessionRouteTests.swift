import AppCore
import AppsTestSupport
import HTTPTypes
import JSONDocuments
import Testing

/// Signing in, and what ends a session.
@Suite(.applications) struct SessionRouteTests {
    private let centre: Centre
    private let ann: Caller
    /// Also her username.
    private let id: String

    init() async throws {
        centre = try Centre()
        ann = try await centre.agent("Ann Lee")
        id = centre.id("Ann Lee")
    }

    private func signIn(
        _ username: String, _ password: String = Centre.password, as caller: Caller? = nil, headers: HTTPFields = [:]
    ) async throws -> Reply {
        let body: JSONValue = ["username": .text(username), "password": .text(password)]
        return try await (caller ?? centre.caller()).send(.post, "/session", body, headers: headers)
    }

    private func userID(of caller: Caller) async throws -> String? {
        try await caller.get("/session").string(at: "user", "id")
    }

    @Test func `sign-in sets a cookie that scripts and other sites cannot use`() async throws {
        let reply = try await signIn(id.uppercased())
        let user: JSONValue = ["id": .text(id), "name": "Ann Lee", "username": .text(id)]
        #expect(try reply.json["user"]?.sorted == user)
        #expect(try reply.json.strings(at: "divisions") == [centre.division])
        let attributes = try #require(reply.headers[.setCookie]).lowercased().split(separator: "; ")
        #expect(attributes.contains("httponly") && attributes.contains("samesite=lax"))
        #expect(reply.headers[.cacheControl] == "no-store")
    }

    @Test func `a failed sign-in does not reveal whether the user exists`() async throws {
        let disabled = try await centre.createUser("Bob Ray", role: "agent", ["disabled": true])
        let replies = try await [signIn(id, "a wrong password"), signIn(centre.id("nobody")), signIn(disabled)]
        #expect(try Set(replies.map { try $0.refused(401, "wrong-credentials") }).count == 1)
        #expect(replies.allSatisfy { $0.headers[.setCookie] == nil })
    }

    @Test func `guessing is rate-limited without locking the user out`() async throws {
        let guesser = try centre.caller()
        let count = try await Reply.countUntilLimited(status: 401, atMost: 20) {
            try await signIn(id, "a wrong password", as: guesser)
        }
        #expect(count >= 10)
        try await signIn(id, as: guesser).refused(429)
        try await signIn(id.uppercased(), as: guesser, headers: [.named("X-Forwarded-For"): "192.0.2.1"]).refused(429)
        #expect(try await userID(of: centre.signIn(id)) == id)
    }

    @Test func `signing out ends that session, even for a copy of its cookie`() async throws {
        let copy = try centre.caller(cookie: ann.cookie)
        let otherSession = try await centre.signIn(id)
        #expect(try await userID(of: copy) == id)
        try await ann.delete("/session")
        #expect(ann.cookie == nil)
        try await copy.send(.get, "/session").refused(401)
        try await copy.send(.get, "/agents/\(id)").refused(401)
        #expect(try await userID(of: otherSession) == id)
    }

    @Test func `a change of roles applies to a running session`() async throws {
        let sue = try await centre.user("Sue Fox", role: "supervisor")
        #expect(try await sue.send(.get, "/queues").status == 200)
        try await centre.createUser("Sue Fox", role: "agent", ["password": .null])
        #expect(try await sue.get("/session").strings(at: "roles") == ["agent"])
        try await sue.send(.get, "/queues").refused(403)
    }

    @Test func `changing the password ends the other sessions`() async throws {
        let otherSession = try await centre.signIn(id)
        let new = "a different pass phrase"
        func change(_ current: String, to new: String) async throws -> Reply {
            try await ann.send(
                .put, "/session/password", ["currentPassword": .text(current), "newPassword": .text(new)])
        }
        #expect(try await change("a wrong password", to: new).pointers() == ["/currentPassword"])
        #expect(try await change(Centre.password, to: "too short").pointers() == ["/newPassword"])
        #expect(try await change(Centre.password, to: new).status == 204)
        #expect(try await userID(of: ann) == id)
        try await otherSession.send(.get, "/session").refused(401)
        try await signIn(id).refused(401)
        #expect(try await signIn(id, new).status == 200)
    }

    @Test func `a session ends after 12 hours without use`() async throws {
        for _ in 0..<2 {
            try await centre.advanceClock(by: .seconds(11 * 3_600))
            #expect(try await ann.send(.get, "/session").status == 200)
        }
        try await centre.advanceClock(by: .seconds(12 * 3_600 + 60))
        try await ann.send(.get, "/session").refused(401)
    }
}
