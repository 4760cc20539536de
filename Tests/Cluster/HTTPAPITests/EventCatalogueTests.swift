import Foundation
import JSONDocuments
import Testing

/// The event types in the OpenAPI document against the source, the reference page and real events.
@Suite(.timeLimit(.minutes(5))) struct EventCatalogueTests {
    private static let root = URL.currentDirectory()

    private static func catalogue(_ server: TestServer) async throws -> JSONValue {
        let bytes = try await TestClient(server: server).send("GET", "/api/v1/openapi.json").bytes
        return try #require(try JSONParserForDocuments.parse(bytes)["x-event-types"])
    }

    private static func text(_ path: String) throws -> String {
        try String(contentsOf: root.appending(path: path), encoding: .utf8)
    }

    @Test func `every event that the source names is in OpenAPI and on the reference page`() async throws {
        try await TestServer.run { server in
            let listed = Set(try await Self.catalogue(server).members?.map(\.name) ?? [])
            let page = try Self.text("docs/integrator/event-types.md")
            #expect(Set(page.matches(of: /\n\| `([\w.]+)`/).map { "com.tandem.\($0.1).v1" }) == listed)
            var published: Set<String> = []
            let files = try FileManager.default.subpathsOfDirectory(atPath: Self.root.path + "/Sources/Domain")
            for file in files where file.hasSuffix(".swift") {
                for call in try Self.text("Sources/Domain/\(file)").components(separatedBy: "otice(").dropFirst() {
                    if let name = call.prefixMatch(of: /\s*"(\w+\.\w+)"/) {
                        published.insert("com.tandem.\(name.1).v1")
                    }
                }
            }
            #expect(published.count > 30)
            #expect(published.subtracting(listed) == [])
        }
    }

    @Test func `a served chat publishes each status of its agent, and only the listed fields`() async throws {
        try await TestServer.run { server in
            let (centre, catalogue) = (try await SampleCentre(server), try await Self.catalogue(server))
            try await centre.admin.events("/api/v1/events?topics=agent:*,queue:*,conversation:*") { events in
                try await centre.goOnQueue()
                let id = try await centre.create()
                #expect(try await centre.accept("ana") == id)
                _ = try await centre.admin.send("POST", "/api/v1/conversations/\(id)/end")
                let ended = try await SampleCentre.wait("it ends", centre.admin, SampleCentre.address(id)) {
                    $0["state"] == "ended"
                }
                let segment = try #require(ended["segments"]?.each("id").first)
                try await server.agent("ana").expect(200, "POST /segments/\(segment)/wrap-up", ["code": "solved"])
                _ = try await SampleCentre.wait("idle", centre.admin, "/api/v1/agents/ana") {
                    $0["routingStatus"] == "idle"
                }
                try await centre.signOn("ana", onQueue: false)
                var statuses: [String] = []
                while statuses.last != "offQueue", let event = try await events.next() {
                    let schema = try #require(catalogue[event.name ?? ""]?["data"], "\(event)")
                    let fields = Set(event.data["data"]?.members?.map(\.name) ?? [])
                    #expect(fields.allSatisfy { schema["properties"]?[$0] != nil }, "\(event)")
                    #expect(fields.isSuperset(of: schema["required"]?.list?.compactMap(\.text) ?? []), "\(event)")
                    guard let data = event.data["data"], let status = data["routingStatus"]?.text else { continue }
                    statuses.append(data["busy"]?.flag == true ? "busy" : status)
                }
                #expect(statuses == ["idle", "interacting", "busy", "idle", "offQueue"])
            }
        }
    }
}
