import AppsTestSupport
import HTTPTypes
import JSONDocuments
import Testing

/// Configuration kinds and users: validation, concurrent changes, lists and the audit.
@Suite(.applications) struct ConfigurationRouteTests {
    private static let kinds = ["standard-responses", "web-deployments", "roles", "users"]

    private let centre: Centre
    private var admin: Caller { centre.admin }

    init() throws { centre = try Centre() }

    private func path(_ kind: String) -> String { "/\(kind)/\(centre.id("document"))" }

    private func document(_ kind: String) async throws -> JSONValue {
        let topic: JSONValue = ["id": "help", "label": "Help", "queue": .text(try await centre.queue())]
        let documents: [String: JSONValue] = [
            "standard-responses": centre.inDivision.with(["text": "Hello"]),
            "web-deployments": centre.inDivision.with(["allowedOrigins": ["self"], "topics": [topic]]),
            "roles": ["permissions": ["responses.read"]],
            "users": ["username": .text(centre.id("user")), "roles": ["agent"], "password": .text(Centre.password)],
        ]
        return try #require(documents[kind]).with(["name": "First"])
    }

    @Test(arguments: kinds)
    func `entity tags keep a change from overwriting another`(kind: String) async throws {
        let path = path(kind)
        let document = try await document(kind)
        @Sendable func put(_ name: String, _ headers: HTTPFields) async throws -> Reply {
            try await admin.send(.put, path, document.with(["name": .text(name)]), headers: headers)
        }
        try await put("Missing", [.ifMatch: #""1""#]).refused(412)
        let created = try await put("First", [.ifNoneMatch: "*"])
        #expect(created.status == 201)
        try await put("Again", [.ifNoneMatch: "*"]).refused(412)

        let tag = try #require(try await admin.send(.get, path).headers[.eTag])
        #expect(tag == created.headers[.eTag])
        let replies = try await withThrowingTaskGroup { group in
            for name in ["A", "B", "C", "D"] { group.addTask { try await put(name, [.ifMatch: tag]) } }
            return try await group.reduce(into: [Reply]()) { $0.append($1) }
        }
        #expect(replies.map(\.status).sorted() == [200, 412, 412, 412])
        let winner = try #require(replies.first { $0.status == 200 })
        #expect(try await admin.get(path).sorted == winner.json.sorted)

        try await admin.send(.delete, path, headers: [.ifMatch: tag]).refused(412)
        let newTag = try #require(winner.headers[.eTag])
        #expect(try await admin.send(.delete, path, headers: [.ifMatch: newTag]).status == 204)
        try await admin.send(.get, path).refused(404)
        try await admin.send(.delete, path).refused(404)
    }

    @Test(arguments: kinds)
    func `every change is audited, without passwords`(kind: String) async throws {
        let document = try await document(kind)
        let ada = try await centre.user("Ada King", role: "admin")
        try await ada.put(path(kind), document)
        let invalid = try await ada.send(.put, path(kind), document.with(["name": "", "colour": "red"]))
        #expect(try invalid.pointers() == ["/colour", "/name"])
        try await ada.put(path(kind), document.with(["name": "Second"]))
        try await ada.delete(path(kind))

        let changes = try await ada.get("/configuration-changes?kind=\(kind)&limit=3")
        #expect(Set(changes.each("user")) == [centre.id("Ada King")])
        #expect(Set(changes.each("kind")) == [kind] && Set(changes.each("id")) == [centre.id("document")])
        #expect(changes.each("before", "name") == ["Second", "First", nil])
        #expect(changes.each("after", "name") == [nil, "Second", "First"])
        let text = String(decoding: changes.encoded, as: UTF8.self)
        #expect(!text.contains(Centre.password) && !text.contains("argon2"))
    }

    @Test func `a deployment is checked field by field`() async throws {
        let path = path("web-deployments")
        let document = try await document("web-deployments")
        func topic(_ change: JSONValue) -> JSONValue { ["topics": [document.items(at: "topics")[0].with(change)]] }
        let skill = try await centre.create("skills", "Sales")
        let levels: JSONValue = ["skill": .text(skill), "minimumProficiency": 4, "maximumProficiency": 2]
        let foreignQueue = try await Centre().queue()
        let voiceQueue = try await centre.queue("Calls", ["mediaTypes": ["voice"]])
        let cases: [(JSONValue, String)] = [
            (["allowedOrigins": []], "/allowedOrigins"),
            (["allowedOrigins": ["self", "https://shop.example/help"]], "/allowedOrigins/1"),
            (["allowedOrigins": ["*"]], "/allowedOrigins/0"),
            (["color": "red;x:y"], "/color"),
            (["idleSeconds": 1], "/idleSeconds"),
            (["mode": "voice"], "/mode"),
            (["hoursServiceLine": "unknown"], "/hoursServiceLine"),
            (["topics": []], "/topics"),
            (topic(["queue": "unknown"]), "/topics/0/queue"),
            (topic(["queue": .text(foreignQueue)]), "/topics/0/queue"),
            (topic(["queue": .text(voiceQueue)]), "/topics/0/queue"),
            (topic(["skills": [levels]]), "/topics/0/skills/0/maximumProficiency"),
        ]
        for (change, pointer) in cases {
            #expect(try await Set(admin.send(.put, path, document.with(change)).pointers()) == [pointer])
        }
        try await admin.send(.get, path).refused(404)
    }

    @Test func `placeholders, roles and usernames are checked`() async throws {
        let new = centre.id("new")
        func put(_ path: String, _ body: JSONValue) async throws -> Reply {
            try await admin.send(.put, path, body.with(["name": "New"]))
        }
        let taken = try await centre.createUser("Ann Lee", role: "agent")
        let detail = try await put("/standard-responses/\(new)", ["text": "Hi {{customer.nmae}}"]).refused(422)
        #expect(detail.contains("{{customer.nmae}}"))
        let cases: [(String, JSONValue, String)] = [
            ("/standard-responses/\(new)", ["text": "a\0b"], "/text"),
            ("/roles/\(new)", ["permissions": ["everything"]], "/permissions/0"),
            ("/roles/\(new)", ["permissions": ["users.manage"]], "/permissions/0"),
            ("/roles/admin", [:], "/id"),
            ("/users/\(new)", ["username": .text(taken.uppercased()), "roles": ["agent"]], "/username"),
            ("/users/\(new)", ["username": .text(new), "roles": ["unknown"]], "/roles/0"),
        ]
        for (path, body, pointer) in cases { #expect(try await put(path, body).pointers() == [pointer]) }
    }

    @Test func `a custom role grants exactly its rights`() async throws {
        let rights: JSONValue = ["clusterRoles": ["reporting"], "permissions": ["responses.read"]]
        let role = try await centre.create("roles", "Editor", rights)
        let editor = try await centre.user("Ed Moss", role: role)
        for (path, status) in ["/queues": 200, "/standard-responses": 200, "/users": 403] {
            #expect(try await editor.send(.get, path).status == status, "\(path)")
        }
        let kinds = try await editor.get("/configuration-kinds")
        #expect(kinds.each("id") == ["standard-responses"])
        #expect(kinds.items(at: "items").map { $0["canWrite"]?.flag } == [false])
        try await admin.delete("/roles/\(role)")
        try await editor.send(.get, "/standard-responses").refused(403)
    }

    @Test func `a supervisor cannot write outside the own division`() async throws {
        let sue = try await centre.user("Sue Fox", role: "supervisor")
        let path = path("standard-responses")
        let response: JSONValue = ["name": "New", "text": "Hello"]
        try await sue.send(.put, path, response).refused(403)
        try await sue.send(.put, path, response.with(Centre().inDivision)).refused(403)
        #expect(try await sue.send(.put, path, response.with(centre.inDivision)).status == 201)
    }

    @Test func `lists are paged and searched`() async throws {
        var ids: [String?] = []
        for number in 0..<5 {
            let fields = centre.inDivision.with(["text": .text("Get \(number)0% off")])
            ids.append(try await centre.create("standard-responses", "Response \(number)", fields))
        }
        let agent = try await centre.agent("Ann Lee")
        let search = "/standard-responses?q=\(centre.division)&limit=2"
        var pages = [try await agent.get(search)]
        while let cursor = pages.last?.string(at: "nextCursor") {
            pages.append(try await agent.get("\(search)&cursor=\(cursor)"))
        }
        #expect(pages.map { $0.each("id") } == [ids[..<2], ids[2..<4], ids[4...]].map(Array.init))
        #expect(try await agent.get("/standard-responses?q=OFF+30%25").each("id") == [ids[3]])
        #expect(try await agent.get("/standard-responses?q=G_t")["items"] == [])
        for query in ["limit=0", "limit=501", "sort=name", "q=a%00b"] {
            try await agent.send(.get, "/standard-responses?\(query)").refused(400)
        }
    }
}
