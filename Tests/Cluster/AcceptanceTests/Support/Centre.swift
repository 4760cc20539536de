import APIClient
import Foundation
import NIOPosix
import TandemSDK
import Testing

/// A contact centre as its clients know it: the HTTP API, and a token for each of them.
struct Centre: Sendable {
    struct Answer: Sendable, CustomStringConvertible {
        let status: Int
        let body: JSON
        let description: String
    }

    struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    private let client: APIClient
    private let servers: [String]
    private let tokens: [String: String]

    /// - Parameter tokens: by name, as `tandemctl certs tokens` writes them: `admin`, `integration`, `agent:ID`.
    init(servers: [String], tokens: [String: String]) {
        client = APIClient(servers: servers, token: nil, group: MultiThreadedEventLoopGroup.singleton)
        self.servers = servers
        self.tokens = tokens
    }

    private func token(of who: String) throws -> String {
        guard let token = tokens[who] else { throw Failure(description: "nobody has the token \(who)") }
        return token
    }

    func sdk(_ who: String) throws -> TandemClient { TandemClient(servers: servers, token: try token(of: who)) }

    func ask(
        _ who: String, _ method: String, _ path: String, _ body: JSON? = nil, key: String? = nil
    ) async throws -> Answer {
        let token = try token(of: who)
        // A repetition has the same bytes.
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        let bytes = try body.map { Array(try encoder.encode($0)) }
        let headers = [("Authorization", "Bearer \(token)")] + (key.map { [("Idempotency-Key", $0)] } ?? [])
        let answer = try await client.send(method, "/api/v1\(path)", body: bytes, headers: headers)
        let text = String(decoding: answer.body, as: UTF8.self)
        return Answer(
            status: answer.status,
            body: answer.body.isEmpty ? .null : try JSONDecoder().decode(JSON.self, from: Data(answer.body)),
            description: "\(method) \(path): \(answer.status) \(text)")
    }

    /// What is answered where it succeeds.
    @discardableResult
    func get(_ who: String, _ method: String, _ path: String, _ body: JSON? = nil) async throws -> JSON {
        let answer = try await ask(who, method, path, body)
        guard (200..<300).contains(answer.status) else { throw Failure(description: "\(answer)") }
        return answer.body
    }

    /// Reads until it is so. A node that has just died, and a shard that nobody leads yet, are asked again.
    @discardableResult
    func wait(
        _ what: String, _ path: String, as who: String = "admin", within limit: Duration = .seconds(40),
        until isSo: (JSON) -> Bool
    ) async throws -> JSON {
        let deadline = ContinuousClock.now + limit
        var last = ""
        while true {
            do {
                let answer = try await ask(who, "GET", path)
                if answer.status == 200, isSo(answer.body) { return answer.body }
                guard answer.status == 200 || answer.status >= 500 else { throw Failure(description: "\(answer)") }
                last = "\(answer)"
            } catch let error as APIClientError {
                last = "\(error)"
            }
            guard ContinuousClock.now < deadline else { throw Failure(description: "never: \(what); at last \(last)") }
            try await Task.sleep(for: .milliseconds(50))
        }
    }

    func metrics() async throws -> String {
        String(decoding: try await client.send("GET", "/metrics").body, as: UTF8.self)
    }

    /// Adds events to journeys, as an integration.
    /// - Returns: the results of the lines.
    func tell(_ lines: [String], key: String) async throws -> [JSON] {
        let headers = [
            ("Authorization", "Bearer \(try token(of: "integration"))"), ("Idempotency-Key", key),
            ("Content-Type", "application/x-ndjson"),
        ]
        let answer = try await client.send(
            "POST", "/api/v1/journey-events/batch", body: Array(lines.joined(separator: "\n").utf8), headers: headers)
        guard answer.status == 200 else { throw Failure(description: String(decoding: answer.body, as: UTF8.self)) }
        return try JSON.lines(of: Data(answer.body))
    }

    /// The stream that an agent's desktop reads.
    func events(of agent: String) throws -> AsyncThrowingStream<ServerSentEvent, any Error> {
        try events("agent:\(agent)", for: "agent:\(agent)")
    }

    func events(_ topics: String, for who: String) throws -> AsyncThrowingStream<ServerSentEvent, any Error> {
        APIClient(servers: servers, token: try token(of: who), group: MultiThreadedEventLoopGroup.singleton)
            .events("/api/v1/events?topics=\(topics)")
    }

    /// Moves the test clock of every node forward. The timers that became due have fired when it returns.
    func advance(seconds: Double) async throws {
        // The round of zero registers the agents' open streams with the current leaders.
        for step in [0, seconds] {
            for server in servers {
                try await Centre(servers: [server], tokens: tokens)
                    .get("admin", "POST", "/cluster/test-clock", ["advanceSeconds": .number(step)])
            }
        }
    }

    // MARK: configuration

    func queue(_ id: String, _ rules: JSON = [:], of agents: [String] = []) async throws {
        try await get("admin", "PUT", "/queues/\(id)", JSON.object(["name": .text(id)]).with(rules))
        try await get(
            "admin", "PUT", "/queues/\(id)/members", ["items": .list(agents.map { ["agent": .text($0)] })])
    }

    /// Agents with the same skills, off queue. An integration answers for them: they have no desktop that could fall silent.
    func agents(_ ids: String..., skills: KeyValuePairs<String, Double> = [:]) async throws {
        let held = skills.map { JSON.object(["skill": .text($0.key), "proficiency": .number($0.value)]) }
        for id in ids {
            try await get(
                "admin", "PUT", "/agents/\(id)",
                ["name": .text(id), "skills": .list(held), "managedBy": "integration"])
        }
    }

    func goOnQueue(_ agents: String...) async throws {
        for agent in agents {
            try await get(
                "agent:\(agent)", "PUT", "/agents/\(agent)/presence", ["presence": "available", "onQueue": true])
        }
    }

    /// Who waits, once so many do: a conversation may be created before its queue has heard of it.
    func untilWaiting(_ count: Int = 1, in queue: String) async throws -> [JSON] {
        let line = try await wait("\(count) wait", "/queues/\(queue)/waiting") { $0["total"] == .number(Double(count)) }
        return line["items"]?.list ?? []
    }

    /// Until a queue has heard of so many free agents: it says so when asked why none takes a call for what nobody can do.
    func untilFree(_ count: Int, in queue: String) async throws {
        try await get("admin", "PUT", "/skills/impossible", ["name": "Impossible"])
        let id = try await call(queue, asking: ["impossible"])
        try await wait("\(count) agents are free", "/conversations/\(id)/explanation") {
            $0["agents"] == ["unskilled": .number(Double(count))]
        }
        try await get("integration", "POST", "/conversations/\(id)/abandon")
    }

    // MARK: interactions

    /// A call that comes to a queue.
    /// - Returns: its conversation.
    func call(_ queue: String, asking skills: [String] = [], _ more: JSON = [:]) async throws -> String {
        let asked = JSON.list(skills.map { ["skill": .text($0)] })
        let body = JSON.object(["mediaType": "voice", "queue": .text(queue), "skills": asked]).with(more)
        let created = try await get("integration", "POST", "/conversations", body)
        return try #require(created["id"]?.text)
    }

    func conversation(_ id: String) async throws -> JSON { try await get("admin", "GET", "/conversations/\(id)") }

    /// Waits until something rings at an agent.
    func offer(_ agent: String) async throws -> JSON {
        let offers = try await wait("it rings at \(agent)", "/agents/\(agent)/offers", as: "agent:\(agent)") {
            !($0["items"]?.list ?? []).isEmpty
        }
        return try #require(offers["items"]?.list.first)
    }

    /// - Returns: the conversation that rang at the agent, and is now with it.
    @discardableResult
    func accept(_ agent: String) async throws -> String {
        let offer = try await offer(agent)
        let id = try #require(offer["offerId"]?.text)
        try await get("agent:\(agent)", "POST", "/offers/\(id)/accept")
        return try #require(offer["conversation"]?.text)
    }

    func end(_ id: String, by agent: String) async throws {
        try await get("agent:\(agent)", "POST", "/conversations/\(id)/end")
    }

    /// - Parameter who: an agent, or the integration for the customer.
    func say(_ text: String, in conversation: String, as who: String = "integration") async throws {
        try await get(who, "POST", "/conversations/\(conversation)/messages", ["text": .text(text)])
    }

    /// The texts of all messages, the oldest first.
    func transcript(of conversation: String, as who: String = "admin") async throws -> [String] {
        var (texts, cursor) = ([String](), "")
        while true {
            let page = try await get(who, "GET", "/conversations/\(conversation)/messages\(cursor)")
            texts += (page["items"]?.list ?? []).compactMap { $0["text"]?.text }
            guard let next = page["nextCursor"]?.text else { return texts.reversed() }
            cursor = "?cursor=\(next)"
        }
    }

    /// The agent answers, and the contact ends.
    func serve(_ conversation: String, by agent: String) async throws {
        #expect(try await accept(agent) == conversation)
        try await end(conversation, by: agent)
        try await wait("it ends", "/conversations/\(conversation)") { $0["state"] == "ended" }
    }
}
