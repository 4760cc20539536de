import HTTPAPI
import JSONDocuments
import Testing

/// The description of the API against the API.
@Suite struct OpenAPITests {
    @Test func `the document has every route with its roles, and no other`() async throws {
        try await TestServer.run { server in
            let answer = try await TestClient(server: server).send("GET", "/api/v1/openapi.json")
            #expect(answer.status == 200)
            let document = try JSONParserForDocuments.parse(answer.bytes)
            #expect(document["openapi"]?.text == "3.1.0")
            var described: Set<APIRoutes.Summary> = []
            for path in document["paths"]?.members ?? [] {
                for operation in path.value.members ?? [] {
                    let roles = (operation.value["x-roles"]?.list ?? []).compactMap(\.text)
                    described.insert(
                        .init(method: operation.name.uppercased(), template: path.name, roles: roles))
                }
            }
            #expect(described == Set(APIRoutes.summaries))
            #expect(described.count == APIRoutes.summaries.count)
            #expect(APIRoutes.summaries.count >= 30)
        }
    }

    @Test func `every described operation exists, and needs a token where it says so`() async throws {
        try await TestServer.run { server in
            let client = TestClient(server: server)
            for route in APIRoutes.summaries {
                let path = route.template.replacing(/\{\w+\}/, with: "x")
                let answer = try await client.send(route.method, path)
                #expect(answer.status == (route.roles.isEmpty ? 200 : 401), "\(route): \(answer)")
            }
        }
    }

    @Test func `every operation is refused to every role that it does not name`() async throws {
        try await TestServer.run { server in
            var probed = 0
            for role in [
                "admin", "supervisor", "agent", "integration", "reporting", "compliance", "rulesAuthor", "channel",
            ] {
                let client = TestClient(server: server, token: try TestServer.token("x", [role]))
                for route in APIRoutes.summaries where !route.roles.isEmpty && !route.roles.contains(role) {
                    let answer = try await client.send(route.method, route.template.replacing(/\{\w+\}/, with: "x"))
                    #expect(answer.status == 403, "\(role): \(route): \(answer)")
                    probed += 1
                }
            }
            #expect(probed > 100)
        }
    }

    @Test func `parameters that depend on each other are described once, with their rule`() async throws {
        try await TestServer.run { server in
            let bytes = try await TestClient(server: server).send("GET", "/api/v1/openapi.json").bytes
            let operation = try JSONParserForDocuments.parse(bytes)["paths"]?["/api/v1/audit"]?["get"]
            let query = (operation?["parameters"]?.list ?? []).filter { $0["in"]?.text == "query" }
            #expect(query.compactMap { $0["name"]?.text } == ["limit", "cursor", "sort", "from", "to", "filter"])
            let schema = try #require(query.last?["schema"])
            #expect(
                schema["properties"]?.members?.map(\.name).sorted() == [
                    "agent", "changes", "conversation", "customer", "division", "id", "kind", "q", "who",
                ])
            #expect(schema["dependentSchemas"]?["customer"]?["maxProperties"]?.integer == 1)
        }
    }

    @Test func `operation ids are unique and references lead somewhere`() async throws {
        try await TestServer.run { server in
            let bytes = try await TestClient(server: server).send("GET", "/api/v1/openapi.json").bytes
            let document = try JSONParserForDocuments.parse(bytes)
            var names: [String] = []
            for path in document["paths"]?.members ?? [] {
                names += (path.value.members ?? []).compactMap { $0.value["operationId"]?.text }
            }
            #expect(Set(names).count == names.count)
            var references: Set<String> = []
            Self.collect(document, &references)
            for reference in references {
                var place: JSONValue? = document
                for part in reference.dropFirst(2).split(separator: "/") { place = place?[String(part)] }
                #expect(place != nil, "\(reference)")
            }
            #expect(!references.isEmpty)
        }
    }

    @Test func `every body is a component, and no two components share a name`() async throws {
        try await TestServer.run(testClock: true) { server in
            let bytes = try await TestClient(server: server).send("GET", "/api/v1/openapi.json").bytes
            let document = try JSONParserForDocuments.parse(bytes)
            var bodies = 0
            for path in document["paths"]?.members ?? [] where path.name != "/api/v1/openapi.json" {
                for operation in path.value.members ?? [] {
                    let responses = (operation.value["responses"]?.members ?? []).map(\.value)
                    for body in responses + [operation.value["requestBody"] ?? .null] {
                        for content in body["content"]?.members ?? [] where content.name.contains("json") {
                            #expect(content.value["schema"]?["$ref"] != nil, "\(operation.name) \(path.name)")
                            bodies += 1
                        }
                    }
                }
            }
            #expect(bodies > 200)
            // The parser above merges members of the same name, so count them in the text.
            let text = String(decoding: bytes, as: UTF8.self)
            let names = text.matches(of: /"([A-Z][A-Za-z0-9]*)":\{"(?:type|anyOf)"/).map { String($0.1) }
            #expect(names.sorted() == document["components"]?["schemas"]?.members?.map(\.name))
            #expect(Set(names).isSuperset(of: ["Conversation", "Message", "Agent", "Offer", "Customer", "Problem"]))
        }
    }

    @Test func `a named schema checks like its content and is described by reference`() {
        let point = Schema.object([.required("x", .integer(0...9))])
        let line = Schema.object([.required("from", .named("Point", point)), .optional("to", .named("Point", point))])
        #expect(line.problems(of: ["from": ["x": 10], "to": .null]).map(\.pointer) == ["/from/x"])
        let reference: JSONValue = ["$ref": "#/components/schemas/Point"]
        #expect(line.openAPI["properties"] == ["from": reference, "to": ["anyOf": [reference, ["type": "null"]]]])
        #expect(Schema.named("Lines", .list(line)).namedSchemas.map(\.name) == ["Lines", "Point"])
        #expect(Schema.either([line, .named("Point", .flag)]).namedSchemas.map(\.schema) == [point, .flag])
    }

    @Test(.timeLimit(.minutes(5)))
    func `answers have the shapes that the document gives them`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            try await centre.goOnQueue()
            let id = try await centre.create(
                ["mediaType": "chat", "queue": "service", "customer": ["email": "ada@example.org"]])
            _ = try await centre.offer()
            let sessions = try await centre.admin.send("GET", "/api/v1/queues/service/sessions").body
            #expect(sessions["items"]?.list?.count == 1, "there is one whose shape can be wrong")
            _ = try await centre.create(["mediaType": "voice", "queue": "service", "priority": -3])
            let shapes: [(String, Schema)] = [
                ("skills/german", .skillView), ("queues/service", .queueView), ("agents/ana", .liveAgentView),
                ("queues/service/members", .memberPage), ("conversations/\(id)", .conversation),
                ("conversations", .page(.conversation)), ("queues/service/waiting", .waiting), ("cluster", .cluster),
                ("queues/service/sessions", .page(.continuitySession)),
                ("statistics/continuity", .continuityReport), ("cluster/shards", .shards),
                ("cluster/health", .clusterHealth), ("activity/queues", .queueActivity),
                ("activity/agents", .agentActivity), ("activity/interactions", .interactionActivity),
                ("activity/changes", .activityChanges), ("agents", .page(.agentView)), ("queues", .page(.queueView)),
                ("skills", .page(.skillView)),
            ]
            for (path, schema) in shapes {
                let answer = try await centre.admin.send("GET", "/api/v1/\(path)")
                #expect(answer.status == 200)
                #expect(schema.problems(of: try answer.body) == [], "\(path): \(answer)")
            }
            let refused = try await centre.admin.send("PUT", "/api/v1/skills/x", json: ["no": 1])
            #expect(Schema.problem.problems(of: try refused.body) == [])
        }
    }

    private static func collect(_ value: JSONValue, _ references: inout Set<String>) {
        if let reference = value["$ref"]?.text { references.insert(reference) }
        for member in value.members ?? [] { collect(member.value, &references) }
        for item in value.list ?? [] { collect(item, &references) }
    }
}
