import APIClient
import DrivenNode
import JSONDocuments
import NIOCore
import Synchronization

/// The centre as desktops and customers see it: any of its nodes, over HTTP.
///
/// What is not answered, or refused because a node is away, is tried again at the next one, with the same key.
final class HTTPCentre: BenchedCentre {
    private static let patience = Duration.seconds(60)
    private static let pause = Duration.milliseconds(50)

    private let servers: [String]
    private let tokens: [String: String]
    private let group: any EventLoopGroup
    private let client: APIClient
    private let ledger: Ledger
    private let run = UInt64.random(in: .min ... .max)
    private let requests = Atomic<Int>(0)
    private let customers = Atomic<Int>(0)
    private let calls = Atomic<Int>(0)

    init(servers: [String], tokens: [String: String], group: any EventLoopGroup, ledger: Ledger) {
        self.ledger = ledger
        (self.servers, self.tokens, self.group) = (servers, tokens, group)
        client = APIClient(servers: servers, token: nil, group: group, timeout: .seconds(10))
    }

    func attend(_ agent: Int, ring: @escaping @Sendable (Ring) -> Void) async throws {
        let name = BenchNames.agent(agent)
        let home = agent % servers.count
        let desktop = APIClient(
            servers: Array(servers[home...] + servers[..<home]), token: try token("agent:\(name)"), group: group)
        Task {
            // Each new stream begins with the offers that ring then.
            while true {
                let events = desktop.events("/api/v1/events?topics=agent:\(name)")
                do {
                    for try await event in events where event.event == "com.tandem.offer.alerting.v1" {
                        if let offer = Self.offer(event, of: agent) { ring(offer) }
                    }
                } catch {}
                try await Task.sleep(for: Self.pause)
            }
        }
        _ = try await send(
            "PUT", "/api/v1/agents/\(name)/presence", #"{"presence":"available","onQueue":true}"#, as: "agent:\(name)")
    }

    private static func offer(_ event: ServerSentEvent, of agent: Int) -> Ring? {
        guard let data = try? JSONParser.parse(Array(event.data.utf8))["data"], let offer = data["offerId"]?.text,
            let conversation = data["conversation"]?.text
        else { return nil }
        return Ring(agent: agent, offer: offer, conversation: conversation)
    }

    func know(customers: Int) { self.customers.store(customers, ordering: .relaxed) }

    func create(in queue: Int) async throws -> String {
        let count = customers.load(ordering: .relaxed)
        let customer = count > 0 ? calls.wrappingAdd(1, ordering: .relaxed).newValue % count : 0
        let who = count > 0 ? #","customer":{"externalId":"\#(BenchNames.customer(customer))"}"# : ""
        let answer = try await send(
            "POST", "/api/v1/conversations",
            #"{"mediaType":"voice","direction":"inbound","queue":"\#(BenchNames.queue(queue))"\#(who)}"#,
            as: "integration")
        guard answer.status == 201, let id = try? JSONParser.parse(answer.body)["id"]?.text else {
            throw BenchError("a conversation was not created: \(String(decoding: answer.body, as: UTF8.self))")
        }
        return id
    }

    func accept(_ ring: Ring) async throws -> Bool {
        try await send("POST", "/api/v1/offers/\(ring.offer)/accept", nil, as: "agent:\(BenchNames.agent(ring.agent))")
            .status == 200
    }

    func end(_ ring: Ring) async throws {
        let path = "/api/v1/conversations/\(ring.conversation)/end"
        let answer = try await send("POST", path, nil, as: "agent:\(BenchNames.agent(ring.agent))")
        guard answer.status < 300 else {
            throw BenchError("a conversation was not ended: \(String(decoding: answer.body, as: UTF8.self))")
        }
    }

    private func token(_ name: String) throws -> String {
        guard let token = tokens[name] else { throw BenchError("there is no token for \(name)") }
        return token
    }

    private func send(_ method: String, _ path: String, _ body: String?, as name: String) async throws -> APIResponse {
        let key = "\(run)-\(requests.wrappingAdd(1, ordering: .relaxed).newValue)"
        var headers = [("Authorization", "Bearer \(try token(name))")]
        if method == "POST" { headers.append(("Idempotency-Key", key)) }
        let end = ContinuousClock.now + Self.patience
        while true {
            let answer = try? await client.send(method, path, body: body.map { Array($0.utf8) }, headers: headers)
            if let answer, answer.status < 500, answer.status != 429 { return answer }
            guard ContinuousClock.now < end else { throw BenchError("\(method) \(path) had no answer for a minute") }
            let cause = answer.map { "status \($0.status)" } ?? "no response"
            ledger.failed("\(path.split(separator: "/").last ?? ""), retried: \(cause)")
            try await Task.sleep(for: Self.pause)
        }
    }
}
