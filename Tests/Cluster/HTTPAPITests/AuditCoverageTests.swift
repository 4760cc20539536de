import Cluster
import HTTPAPI
import JSONDocuments
import Primitives
import Testing

/// Calls every route that changes the configuration or the cluster, and looks for its audit entry.
@Suite(.timeLimit(.minutes(5))) struct AuditCoverageTests {
    /// Routes below these paths change neither. Any other route that is not a GET needs a call in the test.
    private static let runtimePaths = [
        "/conversations", "/workitems", "/callbacks", "/customers", "/journey-events", "/offers", "/segments",
        "/agents/{id}/presence", "/agents/{id}/heartbeat", "/agents/{id}/direct-call", "/service-lines/{id}/evaluate",
        "/erasure-participants/{id}/confirm", "/events/tickets", "/decision-tables/{id}/evaluate",
        "/decision-tables/{id}/analyse", "/legal-holds/confirm-protections", "/cluster/rights-changes",
        "/cluster/locks", "/cluster/revocations", "/agents/{id}/pause",
    ]

    private static let documents: [(path: String, kind: String, body: JSONValue)] = [
        ("skills", "skill", ["name": "X"]), ("queues", "queue", ["name": "X"]), ("agents", "agent", ["name": "X"]),
        ("groups", "group", ["name": "X", "members": []]), ("wrap-up-codes", "wrapUpCode", ["name": "X"]),
        ("treatments", "treatment", ["name": "X"]), ("event-types", "eventType", ["purpose": "X"]),
        ("workbins", "workbin", ["name": "X"]), ("worktypes", "worktype", ["name": "X"]),
        (
            "schedules", "schedule",
            ["name": "X", "timeZone": "UTC", "openings": [["start": "2026-01-05T08:00", "end": "2026-01-05T17:00"]]]
        ),
        (
            "service-lines", "serviceLine",
            ["name": "X", "queue": "x", "emergency": ["active": false, "action": ["kind": "end"]]]
        ),
    ]

    private struct Walk {
        let server: TestServer
        var covered: Set<String> = []

        /// Calls a route with `id` in its path, and expects exactly these new entries.
        @discardableResult
        mutating func call(
            _ method: String, _ template: String, _ body: JSONValue? = nil, id: String = "x", logs expected: String...
        ) async throws -> TestAnswer {
            let (who, path) = ("caller-\(covered.count)", "/api/v1" + template.replacing(/\{\w+\}/, with: id))
            let client = TestClient(server: server, token: try TestServer.token(who, ["admin"]))
            let type = template == "/cluster/backups" ? "application/x-ndjson" : "application/json"
            var headers = [("Content-Type", type)]
            if template.hasSuffix("/draft") { headers.append(("If-Match", "*")) }
            let response = try await client.send(method, path, body?.encoded, headers: headers)
            try #require(response.status < 300, "\(method) \(path): \(response)")
            let page = try await client.expect(200, "GET /audit?changes=all&who=\(who)")
            #expect(Schema.page(.auditEntry).problems(of: page) == [])
            #expect(page["items"]?.each("what").sorted() == expected.sorted(), "\(method) \(path)")
            for entry in page["items"]?.list ?? [] {
                #expect(entry["request"]?.text == "\(method) \(path)")
                #expect(entry["node"] == "n1" && entry["address"] == "127.0.0.1")
                let isBare =
                    method == "GET" || entry["change"]?["kind"] == "erasureParticipant"
                    || entry["what"] == "scores.removalRequested"
                #expect(isBare || entry["change"]?["before"] != nil || entry["change"]?["after"] != nil)
            }
            covered.insert("\(method) /api/v1\(template)")
            return response
        }

        /// Registers a node that never runs.
        func join(_ name: String) async throws {
            let digest = [UInt8](repeating: 7, count: JoinToken.digestSize)
            let registry = try server.system.registry
            _ = try await registry.perform(
                .admit(JoinToken(id: name, digest: digest, node: nil, expires: .distantFuture)))
            _ = try await registry.perform(.join(NodeID(name), NodeProfile(disk: 1), digest: digest))
        }
    }

    @Test func `every route that changes the configuration or the cluster is audited`() async throws {
        var upgraded = ShardMap(shardCount: 8, nodes: [NodeID("n1")], format: .v23)
        upgraded.change(NodeID("n1")) { $0.profile.formats = .ours }
        try await TestServer.run(placing: { $0 = upgraded }) { server in
            var walk = Walk(server: server)
            try await Self.raiseFloor(&walk)
            try await Self.changeConfiguration(&walk)
            try await Self.changeRules(&walk)
            try await Self.changeScores(&walk)
            try await Self.changeCluster(&walk)
            let uncovered = APIRoutes.summaries.filter { route in
                route.method != "GET" && !walk.covered.contains("\(route.method) \(route.template)")
                    && !Self.runtimePaths.contains { route.template.hasPrefix("/api/v1\($0)") }
            }
            #expect(uncovered == [])
        }
    }

    /// Below the floor, changes work and leave no entry.
    private static func raiseFloor(_ walk: inout Walk) async throws {
        let admin = try walk.server.client("admin")
        let floor = "/api/v1/cluster/version-floor"
        while try await admin.send("GET", "/api/v1/cluster/operations").status == 503 { await Task.yield() }
        try await admin.expect(201, "PUT /skills/early", ["name": "Early"])
        try await admin.expect(201, "POST /cluster/join-tokens", [:])
        try await admin.expect(200, "GET /cluster/backups")
        try await admin.expect(422, "GET /audit?changes=all")
        try await admin.expect(204, "POST /cluster/version-floor", ["floor": 2])
        _ = try await SampleCentre.wait("the floor has risen", admin, floor) { $0["floor"] == 2 }
        let entries = try await admin.expect(200, "GET /audit?changes=all")["items"]
        #expect(entries?.each("what") == ["cluster.floorRaised"] && entries?.each("who") == ["admin"])
        walk.covered.insert("POST \(floor)")
    }

    private static func changeConfiguration(_ walk: inout Walk) async throws {
        for (path, kind, body) in documents {
            try await walk.call("PUT", "/\(path)/{id}", body, logs: "\(kind).created")
        }
        try await walk.call("PUT", "/queues/{id}/members", ["items": [["agent": "x"]]], logs: "members.updated")
        try await walk.call("PUT", "/queues/{id}/members/{agentId}", ["ring": 2], logs: "members.updated")
        try await walk.call("DELETE", "/queues/{id}/members/{agentId}", logs: "members.updated")
        try await walk.call("PUT", "/agents/{id}/skills", ["skills": [["skill": "x"]]], logs: "agent.updated")
        try await walk.call("PUT", "/utilization", ["countsDirectCalls": true], logs: "utilization.updated")
        try await walk.call("PUT", "/organization", ["country": "DE"], logs: "organization.updated")
        try await walk.call("PUT", "/service-lines/{id}/emergency", ["active": true], logs: "serviceLine.updated")
        let entries = ["a", "b"].map { id -> JSONValue in
            ["kind": "skills", "id": .text(id), "document": ["name": "X"]]
        }
        try await walk.call(
            "POST", "/configuration/apply", ["entries": .list(entries)], logs: "skill.created", "skill.created")

        let backup = try await walk.call("GET", "/cluster/backups", logs: "backup.read").body
        let keys = try await walk.call("GET", "/cluster/backups/keys", logs: "backup.keysRead").body
        let written = JSONValue.fields(["lastErasure": keys["lastErasure"]])
        try await walk.call("POST", "/cluster/backups/keys/written", written, logs: "backup.keysConfirmed")

        for (path, kind, _) in documents.reversed() where kind != "queue" {
            try await walk.call("DELETE", "/\(path)/{id}", logs: "\(kind).deleted")
        }
        try await walk.call("DELETE", "/queues/{id}", logs: "queue.deleted", "members.deleted")
        let skill = try #require(backup["items"]?.list?.first { $0["id"] == "skill/x" })
        try await walk.call("POST", "/cluster/backups", skill, logs: "backup.restoreRequested", "skill.created")
    }

    private static func changeRules(_ walk: inout Walk) async throws {
        let schema: JSONValue = [
            "name": "X", "attributes": [["name": "a", "type": "string"], ["name": "b", "type": "string"]],
        ]
        let table: JSONValue = [
            "name": "X", "schema": "x", "inputs": [["attribute": "a"]], "outputs": [["attribute": "b"]], "rows": [],
        ]
        for (path, kind, body) in [
            ("/rules-schemas/{id}", "rulesSchema", schema), ("/decision-tables/{id}", "decisionTable", table),
        ] {
            let updated = "\(kind).updated"
            try await walk.call("PUT", path, body, logs: "\(kind).created")
            try await walk.call("POST", "\(path)/publish", logs: updated)
            try await walk.call("PUT", "\(path)/draft", body.setting("name", to: "Y"), logs: updated)
            let admin = try walk.server.client("admin")
            try await admin.expect(200, "POST \(path.replacing("{id}", with: "x"))/publish")
            try await admin.expect(200, "PUT \(path.replacing("{id}", with: "x"))", body)
            try await walk.call("DELETE", "\(path)/draft", logs: updated)
            try await walk.call("POST", "\(path)/rollback", ["version": 1], logs: updated)
            try await walk.call("POST", "\(path)/copy", ["id": "y"], logs: "\(kind).created")
            try await walk.call("DELETE", path, id: "y", logs: "\(kind).deleted")
            try await walk.call(
                "PUT", "\(path)/versions/{version}", ["document": body], id: "7", logs: "\(kind).created")
        }
        let test: JSONValue = ["name": "T", "inputs": ["a": "1"], "expected": []]
        try await walk.call("PUT", "/decision-tables/{id}/test-cases", ["items": [test]], logs: "decisionTable.updated")
        try await walk.call(
            "POST", "/decision-tables/{id}/import", ["format": "csv", "text": "a,b\n1,2"], logs: "decisionTable.updated"
        )
    }

    private static func changeScores(_ walk: inout Walk) async throws {
        let admin = try walk.server.client("admin")
        try await admin.expect(204, "POST /cluster/version-floor", ["floor": 3])
        _ = try await SampleCentre.wait("the floor has risen", admin, "/api/v1/cluster/version-floor") {
            $0["floor"] == 3
        }
        try await admin.expect(201, "PUT /queues/scored", ["name": "X"])
        let table: JSONValue = [
            "version": 1, "expiresAt": "2020-01-01T00:00:00Z", "classes": [["name": "*"]], "agents": [:],
        ]
        try await walk.call("PUT", "/queues/{id}/scores", table, id: "scored", logs: "scores.publicationRequested")
        try await walk.call("DELETE", "/queues/{id}/scores", id: "scored", logs: "scores.removalRequested")
    }

    private static func changeCluster(_ walk: inout Walk) async throws {
        let admin = try walk.server.client("admin")
        let token = try await walk.call("POST", "/cluster/join-tokens", [:], logs: "joinToken.created")
        try await walk.call("DELETE", "/cluster/join-tokens/{id}", id: token.text("id"), logs: "joinToken.revoked")
        let created = try await admin.expect(200, "GET /audit?changes=cluster&kind=joinToken")["items"]?.list?.last
        #expect(created?["change"]?["after"]?.members?.map(\.name) == ["expiresAt"], "neither secret nor digest")
        try await walk.call("POST", "/cluster/rebalance", [:], logs: "cluster.rebalanceStarted")
        try await walk.call(
            "POST", "/cluster/shards/{n}/transfer-leader", ["to": "n1"], id: "0", logs: "shard.leaderChosen")
        try await walk.call("PUT", "/erasure-participants/{id}", logs: "erasureParticipant.registrationRequested")
        try await walk.call("DELETE", "/erasure-participants/{id}", logs: "erasureParticipant.removalRequested")
        try await walk.join("n2")
        let joined = try await admin.expect(200, "GET /audit?changes=cluster&who=node:n2")
        #expect(joined["items"]?.each("what") == ["node.joined"])
        try await walk.call("POST", "/cluster/nodes/{id}/drain", id: "n2", logs: "node.drainStarted")
        try await walk.call("POST", "/cluster/nodes/{id}/undrain", id: "n2", logs: "node.undrained")
        try await walk.call("POST", "/cluster/nodes/{id}/replace", id: "n2", logs: "node.replacementStarted")
        try await walk.call("POST", "/cluster/nodes/{id}/remove", id: "n2", logs: "node.removed")
        try await walk.join("n3")
        let move = try await walk.call(
            "POST", "/cluster/shards/{n}/move", ["from": "n1", "to": "n3"], id: "0", logs: "shard.moveStarted")
        try await walk.call("POST", "/cluster/operations/{id}/cancel", id: move.text("id"), logs: "operation.cancelled")
    }
}
