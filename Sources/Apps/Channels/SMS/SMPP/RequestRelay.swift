import AppCore
import Channels
import Database
import Foundation

/// Passes requests from any instance to the one that holds the bind, and their outcomes back.
struct RequestRelay: Sendable {
    struct Request {
        let key: String
        /// The body of a `submit_sm`, or nil for a connection test.
        let message: [UInt8]?
    }

    private enum Outcome: String, Decodable {
        case accepted, rejected, unavailable, uncertain
    }

    /// Refines the outcome `unavailable`, which is all that an instance of the previous release reads.
    private enum Refusal: String, Decodable {
        case unauthorized, blocked

        init?(_ result: Result<String, ChannelFailure>) {
            switch result {
            case .failure(.unauthorized): self = .unauthorized
            case .failure(.blocked): self = .blocked
            default: return nil
            }
        }
    }

    /// The outcome, its detail and the refusal are nil while the request waits.
    private struct StoredResult: Decodable {
        let outcome: Outcome?
        let detail: String?
        let refusal: Refusal?
        /// Whether a session has sent it and ended without a response, so that a reply is sent again.
        let isRepeated: Bool?
    }

    private static let timeLimit = Duration.seconds(45)
    /// A caller renews its request every second. One that is older than this has no caller, and is not sent.
    private static let lease: TimeInterval = 10
    /// A caller that crashed finds the outcome for this long, and does not send the part again.
    private static let retention: TimeInterval = 600
    private static let unanswered = ChannelFailure.uncertain("The SMS centre did not respond to the message.")

    private let bind: String
    private let services: Services

    init(_ number: SMPPNumber, _ services: Services) throws {
        bind = try number.bindID(services)
        self.services = services
    }

    private var isWaiting: SQL { "bind = \(bind) AND outcome IS NULL AND time > \(services.now - Self.lease)" }

    static func sweep(_ services: Services) async throws {
        try await services.database.query("DELETE FROM smpp_requests WHERE time < \(services.now - retention)")
    }

    /// Returns the SMS centre's id of the message. Without a message, it tests the connection.
    func send(_ message: ShortMessage?, key: String) async throws -> String {
        let sealed = message.map { services.secrets.seal(Data($0.encoded).base64EncodedString(), for: Self.topic(key)) }
        let outcomes = wakeUps(for: key)
        let deadline = ContinuousClock.now + Self.timeLimit
        while await outcomes.next(), .now < deadline {
            let result = try await services.database.query(
                """
                INSERT INTO smpp_requests (key, bind, message, time, is_once)
                VALUES (\(key), \(bind), \(sealed), \(services.now), \(ChannelFailure.isSentOnce))
                ON CONFLICT (key) DO UPDATE SET bind = excluded.bind, time = excluded.time
                RETURNING outcome, detail, refusal, is_repeated
                """)[0].decode(StoredResult.self)
            guard let outcome = result.outcome, let detail = result.detail else {
                signal(bind)
                continue
            }
            if result.isRepeated == true || outcome == .uncertain { SendAttempt.current?.missConfirmation() }
            if outcome == .accepted { return detail }
            try await services.database.query("DELETE FROM smpp_requests WHERE key = \(key)")
            if outcome == .uncertain { throw ChannelFailure.uncertain(detail) }
            if let refusal = result.refusal {
                throw refusal == .blocked ? ChannelFailure.blocked(detail) : .unauthorized(detail)
            }
            throw outcome == .rejected ? ChannelFailure.rejected(detail) : .unavailable(detail)
        }
        try Task.checkCancellation()
        let unsent: SQL = "DELETE FROM smpp_requests WHERE key = \(key) AND session IS NULL RETURNING 1"
        if ChannelFailure.isSentOnce, try await services.database.query(unsent).isEmpty { throw Self.unanswered }
        throw ChannelFailure.unavailable("The connection to the SMS centre is busy or not established.")
    }

    func arrivals() -> Loop { wakeUps(for: bind) }

    /// Returns the oldest request that this session has not sent. One that is sent at most once gets one session.
    func claim(session: String) async throws -> Request? {
        let mayRepeat = !services.database.wasRecentlyAway
        let rows = try await services.database.query(
            """
            UPDATE smpp_requests SET session = \(session), is_repeated = session IS NOT NULL
            WHERE outcome IS NULL AND key = (
                SELECT key FROM smpp_requests
                WHERE \(sql: isWaiting) AND (session IS NULL OR (session <> \(session) AND NOT is_once))
                ORDER BY position LIMIT 1) AND (session IS NULL OR (\(mayRepeat) AND NOT is_once))
            RETURNING key, message
            """)
        guard let key: String = try rows.first?.get("key") else { return nil }
        guard let sealed: String = try rows[0].optional("message") else { return Request(key: key, message: nil) }
        guard let text = services.secrets.open(sealed, for: Self.topic(key)), let data = Data(base64Encoded: text)
        else {
            try await finish(key, .failure(.unavailable("keys.secret changed while the message waited.")))
            return nil
        }
        return Request(key: key, message: Array(data))
    }

    func finish(_ key: String, _ result: Result<String, ChannelFailure>) async throws {
        do {
            try await finish(where: "key = \(key)", result)
        } catch DatabaseError.unavailable(let reason) {
            // The bind closes in an outage, and the next one would send an accepted message again.
            if case .success = result {
                Task { try? await services.database.retrying { try await finish(where: "key = \(key)", result) } }
            }
            throw DatabaseError.unavailable(reason)
        }
    }

    func failWaiting(_ failure: ChannelFailure, includingTests: Bool) async throws {
        try await services.database.query(
            "UPDATE smpp_requests SET is_repeated = true WHERE \(sql: isWaiting) AND session IS NOT NULL")
        try await finish(where: "\(sql: isWaiting) AND is_once AND session IS NOT NULL", .failure(Self.unanswered))
        try await finish(where: "\(sql: isWaiting) AND (message IS NOT NULL OR \(includingTests))", .failure(failure))
    }

    func hasWaitingTest() async throws -> Bool {
        try await !services.database.query("SELECT FROM smpp_requests WHERE \(sql: isWaiting) AND message IS NULL")
            .isEmpty
    }

    private func finish(where condition: SQL, _ result: Result<String, ChannelFailure>) async throws {
        let (outcome, detail): (Outcome, String) =
            switch result {
            case .success(let id): (.accepted, id)
            case .failure(.rejected(let reason)): (.rejected, reason)
            case .failure(.uncertain(let reason)): (.uncertain, reason)
            case .failure(let failure): (.unavailable, "\(failure)")
            }
        let rows = try await services.database.query(
            """
            UPDATE smpp_requests SET outcome = \(outcome.rawValue), detail = \(detail.storable(500)), message = NULL,
                refusal = \(Refusal(result)?.rawValue)
            WHERE \(sql: condition) RETURNING key
            """)
        for row in rows { signal(try row.get("key")) }
    }

    private static func topic(_ id: String) -> String { "smpp/\(id)" }
    private func signal(_ id: String) { services.hub.publish(Signal("changed", on: Self.topic(id))) }

    private func wakeUps(for id: String) -> Loop {
        services.scheduler.loop("SMPP requests", every: .seconds(1)).woken(by: Self.topic(id), on: services.hub)
    }
}
