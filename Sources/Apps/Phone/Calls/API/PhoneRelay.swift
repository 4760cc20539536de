import AppCore
import Database
import Foundation
import Synchronization
import TandemSDK

/// A request for the instance that carries the calls.
enum PhoneRequest: Codable, Sendable {
    case phone(user: String)
    case connect(user: String, sdp: String)
    case disconnect(user: String, connection: String)
    case dial(user: Principal, NewCall)
    case command(user: String, call: String, CallCommand)
    /// Starts a secure flow whose payments get this key.
    case scriptPayment(user: String, call: String, CallCommand, key: String)
    case secureFlows(user: String, call: String)
    /// Without `pauses`, it only reads.
    case recording(conversation: String, pauses: Bool?, byAgent: Bool)
    case health, activity
    /// In these, a visitor of the demo shop has no user, and the visitor's connection names the call.
    case relayServers(user: String?)
    case quality(user: String?, call: String?, BrowserQuality)
    case packets(user: String, connection: String)
    case startTestCall(NewTestCall)
    case testCall(id: String)
    case demoCall(number: String, sdp: String)
    /// Without a command, it only checks that the call is in progress.
    case demoCommand(connection: String, CallCommand?)
}

/// Takes a request to the ``Exchange``: directly on its own instance, and otherwise through PostgreSQL.
struct PhoneRelay: Sendable {
    private static let topic = "phone-requests"
    private static let timeout = Duration.seconds(10)
    private static let heartbeat: TimeInterval = 5

    let services: Services
    let local: Exchange?

    /// Whether any instance has carried calls within the last day.
    func isConfigured() async throws -> Bool { local != nil ? true : try await wasSeen(within: 86_400) }

    func send<Output: Decodable>(_ request: PhoneRequest, as type: Output.Type = Output.self) async throws -> Output {
        if let local { return try TandemJSON.decode(from: try await local.respond(to: request)) }
        guard try await wasSeen(within: 4 * Self.heartbeat) else {
            throw try await isConfigured()
                ? Problem.unavailable("The instance that carries calls is down.")
                : .conflict("This centre does not carry calls.")
        }
        let id = Signer.randomID()
        let deadline = ContinuousClock.now + Self.timeout
        try await services.database.query(
            "INSERT INTO phone_requests VALUES (\(id), \(services.now), \(try seal(request, id)))")
        try await services.hub.publish(Signal("due", on: Self.topic), onCommitOf: services.database)
        while .now < deadline {
            try await Task.sleep(for: .milliseconds(30))
            let rows = try await services.database.query(
                "DELETE FROM phone_requests WHERE id = \(id) AND response IS NOT NULL RETURNING response")
            guard let reply: RelayedReply = try rows.first.map({ try open($0.get("response"), id) }) else { continue }
            return try TandemJSON.decode(from: reply.result())
        }
        try await services.database.query("DELETE FROM phone_requests WHERE id = \(id)")
        throw Problem.unavailable("The instance that carries calls did not respond.")
    }

    /// Responds to other instances until the task is cancelled.
    @Sendable func serve() async {
        let loop = services.scheduler.loop("phone requests", every: .seconds(Self.heartbeat))
        await loop.woken(by: Self.topic, on: services.hub).run {
            let now = services.now
            // After waiting for another machine's claim, PostgreSQL checks only the updated row, `taken`, again.
            let rows = try? await services.database.query(
                """
                WITH seen AS (INSERT INTO phone_exchange VALUES (true, \(now))
                    ON CONFLICT (id) DO UPDATE SET seen_at = \(now)),
                old AS (DELETE FROM phone_requests WHERE time < \(now - 60))
                UPDATE phone_requests taken SET request = NULL FROM phone_requests own
                WHERE own.id = taken.id AND taken.request IS NOT NULL AND own.time >= \(now - 10)
                RETURNING own.id, own.request
                """)
            for row in rows ?? [] { Task { try await respond(to: row.get("request"), id: row.get("id")) } }
        }
    }

    private func respond(to sealed: String, id: String) async throws {
        let reply = await RelayedReply { try await local?.respond(to: open(sealed, id)) ?? [] }
        try await services.database.query(
            "UPDATE phone_requests SET response = \(try seal(reply, id)) WHERE id = \(id)")
    }

    func wasSeen(within seconds: TimeInterval) async throws -> Bool {
        try await !services.database.query("SELECT FROM phone_exchange WHERE seen_at > \(services.now - seconds)")
            .isEmpty
    }

    private func seal(_ value: some Encodable, _ id: String) throws -> String {
        services.secrets.seal(try value.jsonText(), for: "phone/\(id)")
    }

    private func open<Value: Decodable>(_ sealed: String, _ id: String) throws -> Value {
        try TandemJSON.decode(from: Array((services.secrets.open(sealed, for: "phone/\(id)") ?? "").utf8))
    }
}
