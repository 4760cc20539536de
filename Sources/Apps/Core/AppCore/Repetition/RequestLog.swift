import Cryptography
import Database
import Foundation

/// The POST requests of the last day that had an `Idempotency-Key`, with their responses.
///
/// A response is encrypted under the request's key, of which only a hash is stored. So neither a secret nor a
/// customer's data in it can be read by anyone but the client that has already received it.
struct RequestLog: Sendable {
    /// The result of the first request with a key.
    struct Outcome: Codable, Sendable {
        let query: String?
        let body: BodyChecksum
        let status: Int
        let contentType: String?
        let content: Data
    }

    enum State: Sendable {
        case claimed, running
        case finished(Outcome)
    }

    static let table = "request_keys"
    static let schema = """
        CREATE TABLE request_keys (
            id text PRIMARY KEY, attempt text NOT NULL, time timestamptz NOT NULL, outcome text);
        CREATE INDEX request_keys_by_time ON request_keys (time);
        """
    static let expiry = ExpiryRule(table, fixedDays: 1, heldBy: []) { "time < \($0)" }
    private static let lifetime: TimeInterval = 86_400
    /// How long a response waits for the database. Without it, the request counts as running until its key expires.
    private static let writeLimit = Duration.seconds(3_600)

    private let services: Services
    private let owner: String
    private let id: String
    private let attempt = Signer.randomID()

    init(key: String, user: String, path: String, _ services: Services) {
        self.services = services
        owner = [Self.table, user, path, key].joined(separator: "\n")
        id = Secrets.hex(Digest.of(owner))
    }

    /// Takes the key, or returns the state of the request that has it.
    func claim() async throws -> State {
        let now = services.now
        let claimed = try await services.database.query(
            """
            INSERT INTO request_keys (id, attempt, time) VALUES (\(id), \(attempt), \(now))
            ON CONFLICT (id) DO UPDATE SET attempt = excluded.attempt, time = excluded.time, outcome = NULL
            WHERE request_keys.time <= \(now - Self.lifetime) RETURNING id
            """)
        guard claimed.isEmpty else { return .claimed }
        let rows = try await services.database.query("SELECT outcome FROM request_keys WHERE id = \(id)")
        guard let sealed: String = try rows.first?.optional("outcome") else { return .running }
        guard let text = services.secrets.open(sealed, for: owner) else {
            throw Problem.conflict("A request with this Idempotency-Key was executed, but its response is lost.")
        }
        return .finished(try JSONDecoder().decode(Outcome.self, from: Data(text.utf8)))
    }

    func finish(_ outcome: Outcome) async throws {
        let sealed = services.secrets.seal(
            String(decoding: try JSONEncoder().encode(outcome), as: UTF8.self), for: owner)
        try await write("UPDATE request_keys SET outcome = \(sealed) WHERE id = \(id) AND attempt = \(attempt)")
    }

    /// Frees the key of a request that had no effect.
    func release() async throws {
        try await write("DELETE FROM request_keys WHERE id = \(id) AND attempt = \(attempt)")
    }

    private func write(_ sql: SQL) async throws {
        _ = try await services.database.retrying(for: Self.writeLimit) { try await services.database.query(sql) }
    }
}
