import HTTPAPI
import JSONDocuments
import Testing

/// The sample centre as desktops see it: Ana in `service` and Zoe in `second`, with tokens for their division only.
struct Desk {
    let centre: SampleCentre
    let ana: TestClient
    let zoe: TestClient

    static func run(_ body: @escaping @Sendable (Desk) async throws -> Void) async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let (ana, zoe) = (try client("ana", "agent", server), try client("zoe", "agent", server))
            try await body(Desk(centre: centre, ana: ana, zoe: zoe))
        }
    }

    static func client(
        _ who: String, _ role: String, in division: String = "north", _ server: TestServer
    ) throws -> TestClient {
        TestClient(server: server, token: try TestServer.token(who, [role], divisions: [division]))
    }

    /// Reads a path below `/api/v1`, and checks the response against its schema.
    func read(_ path: String, as client: TestClient, _ schema: Schema = .anything) async throws -> JSONValue {
        let response = try await client.send("GET", "/api/v1\(path)")
        try #require(response.status == 200, "\(path): \(response)")
        #expect(schema.problems(of: try response.body) == [], "\(path): \(response)")
        return try response.body
    }

    func post(_ path: String, as client: TestClient, _ body: JSONValue = [:]) async throws {
        let response = try await client.send("POST", "/api/v1\(path)", json: body)
        try #require(response.status < 300, "\(path): \(response)")
    }

    func wait(_ what: String, _ conversation: String, until isMet: (JSONValue) -> Bool) async throws {
        _ = try await SampleCentre.wait(what, centre.admin, SampleCentre.address(conversation), until: isMet)
    }

    /// Waits for an offer at an agent and returns its id.
    func offer(at agent: String) async throws -> String {
        let offers = try await SampleCentre.wait(
            "it rings", try centre.server.agent(agent), "/api/v1/agents/\(agent)/offers"
        ) {
            $0["items"]?.list?.isEmpty == false
        }
        return try #require(offers["items"]?.list?.first?["offerId"]?.text)
    }

    /// Creates a customer, and waits until the address finds it.
    func customer(_ name: String, _ email: String) async throws -> String {
        let body: JSONValue = ["name": .text(name), "segment": "gold", "emails": [.text(email)]]
        let id = try await centre.admin.send("POST", "/api/v1/customers", json: body).text("id")
        _ = try await SampleCentre.wait("it is found", centre.admin, "/api/v1/customers?email=\(email)") {
            $0["items"]?.list?.contains { $0["id"]?.text == id } == true
        }
        return id
    }

    /// The accesses to a customer's data that the audit lists for one caller.
    func accesses(to customer: String, by who: String) async throws -> Set<String> {
        let audit = try await read("/audit?customer=\(customer)", as: centre.admin)
        return Set((audit["items"]?.list ?? []).filter { $0["who"]?.text == who }.compactMap { $0["what"]?.text })
    }
}

extension JSONValue {
    /// One text member of each item of a list.
    func each(_ name: String) -> [String] { (list ?? []).compactMap { $0[name]?.text } }
}
