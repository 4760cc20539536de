import CPostgres
import Foundation

/// One libpq connection to the server that accepts writes, opened on first use and again after it was lost.
///
/// The server ends a session that is silent for `silenceLimit`, which frees the locks of a frozen instance. A running
/// instance sends heartbeats, so its transactions and locks can last longer.
///
/// Proof: the variables are used only on `queue`, which is serial, and in `deinit`.
final class Connection: @unchecked Sendable {
    /// The server cancels a statement after 10 s; this limit covers a server that does not respond at all.
    static let responseTimeout = Duration.seconds(12)
    static let applicationName = "tandem-apps"
    static let readOnlyReason = "the server is read-only"
    /// The connection string overrides these.
    private static let defaults = [
        ("connect_timeout", "5"), ("application_name", applicationName), ("client_encoding", "UTF8"),
        ("target_session_attrs", "read-write"), ("keepalives_idle", "10"), ("keepalives_interval", "2"),
        ("tcp_user_timeout", "20000"),
    ]
    /// SQLSTATE classes of connection failures, lack of resources, and shutdown or cancellation.
    private static let unavailableClasses: Set<Substring> = ["08", "53", "57"]
    /// The SQLSTATE codes of a write on a read-only server, and of a transaction that was silent for too long.
    private static let closingCodes: Set<String> = ["25006", "25P03"]

    private let url: String
    private let silenceLimit: Duration
    private let unusedLimit: Duration?
    private let queue = DispatchQueue(label: "database-connection")
    private let heartbeats: any DispatchSourceTimer
    private var handle: OpaquePointer?
    private var closeReason = "the connection is not open"
    private var lastUse = ContinuousClock.now
    private var lastFailedHeartbeat: ContinuousClock.Instant?

    /// - Parameter unusedLimit: closes the connection after this long without a call, so that a task that hangs in a
    ///   running instance also loses its locks.
    init(url: String, silenceLimit: Duration, unusedLimit: Duration? = .seconds(600)) {
        self.url = url
        self.silenceLimit = silenceLimit
        self.unusedLimit = unusedLimit
        heartbeats = DispatchSource.makeTimerSource(queue: queue)
        let interval: Double = silenceLimit / Duration.seconds(1) / 4
        heartbeats.schedule(deadline: .now() + interval, repeating: interval)
        heartbeats.setEventHandler { [weak self] in self?.sendHeartbeat() }
        heartbeats.activate()
    }

    deinit {
        heartbeats.cancel()
        PQfinish(handle)
    }

    /// Runs blocking calls of this connection on its queue.
    func perform<Result: Sendable>(_ body: @escaping @Sendable (Connection) throws -> Result) async throws -> Result {
        let submitted = ContinuousClock.now
        return try await withCheckedThrowingContinuation { continuation in
            queue.async { [self] in
                // A caller that has waited for a heartbeat's timeout does not wait for a second one.
                if let lastFailedHeartbeat, lastFailedHeartbeat > submitted {
                    return continuation.resume(throwing: lost())
                }
                continuation.resume(with: Swift.Result { try body(self) })
                lastUse = .now
            }
        }
    }

    /// Connects unless the connection is open and idle. Never call it inside a transaction.
    func ensureOpen() throws {
        // An idle connection has input only if the server is closing it.
        if let handle, PQtransactionStatus(handle) == PQTRANS_IDLE, !hasInput(within: .zero) { return }
        PQfinish(handle)
        // Settings in `dbname`, which may be a connection string, override the ones before it.
        let settings = Self.defaults + [("dbname", url)]
        let names = settings.map { strdup($0.0) }
        let values = settings.map { strdup($0.1) }
        defer { for text in names + values { free(text) } }
        handle = PQconnectdbParams(names.map { UnsafePointer($0) } + [nil], values.map { UnsafePointer($0) } + [nil], 1)
        guard PQstatus(handle) == CONNECTION_OK else { throw lost() }
        PQsetNoticeProcessor(handle, { _, _ in }, nil)
        let silence = Int(silenceLimit / .milliseconds(1))
        try execute(
            """
            SET TimeZone = 'UTC'; SET DateStyle = 'ISO'; SET statement_timeout = '10s';
            SET idle_session_timeout = \(silence); SET idle_in_transaction_session_timeout = \(silence)
            """)
    }

    private func sendHeartbeat() {
        guard handle != nil else { return }
        if let unusedLimit, lastUse.duration(to: .now) > unusedLimit {
            return close("the connection was not used for \(unusedLimit)")
        }
        do {
            // An empty statement takes no snapshot, and is also valid in a transaction that has failed.
            try execute("")
        } catch {
            if handle == nil { lastFailedHeartbeat = .now }
        }
    }

    /// The server reports changes of both settings with its next response.
    private var isReadOnly: Bool {
        ["in_hot_standby", "default_transaction_read_only"].contains { (name: String) in
            PQparameterStatus(handle, name).map { String(cString: $0) } == "on"
        }
    }

    func query(_ sql: SQL, timeout: Duration = responseTimeout) throws -> [Row] {
        let values = try storableParameters(of: sql).map { $0.flatMap { strdup($0) } }
        defer { for value in values { free(value) } }
        let sent = PQsendQueryParams(
            handle, sql.text, Int32(values.count), nil, values.map { UnsafePointer($0) }, nil, nil, 0)
        guard sent == 1 else { throw lost() }
        return try results(within: timeout)
    }

    /// Runs one or more statements without parameters.
    func execute(_ script: String, timeout: Duration = responseTimeout) throws {
        guard PQsendQuery(handle, script) == 1 else { throw lost() }
        _ = try results(within: timeout)
    }

    /// Returns the payloads of the notifications that arrive within `timeout`.
    func notifications(within timeout: Duration) throws -> [String] {
        guard handle != nil else { throw lost() }
        var payloads = receivedNotifications()
        if payloads.isEmpty, hasInput(within: timeout) {
            guard PQconsumeInput(handle) == 1 else { throw lost() }
            payloads = receivedNotifications()
        }
        return payloads
    }

    private func receivedNotifications() -> [String] {
        var payloads: [String] = []
        while let notification = PQnotifies(handle) {
            payloads.append(String(cString: notification.pointee.extra))
            PQfreemem(notification)
        }
        return payloads
    }

    private func results(within timeout: Duration) throws -> [Row] {
        let deadline = ContinuousClock.now + timeout
        var outcome: Result<[Row], DatabaseError> = .success([])
        while true {
            while PQisBusy(handle) == 1 {
                guard ContinuousClock.now < deadline else { throw lost("no response in time") }
                if hasInput(within: deadline - .now), PQconsumeInput(handle) != 1 { throw lost() }
            }
            guard let result = PQgetResult(handle) else { break }
            defer { PQclear(result) }
            if PQresultStatus(result) == PGRES_FATAL_ERROR {
                let error = Self.error(of: result)
                if case .refused(let code, let message) = error, Self.closingCodes.contains(code) {
                    throw lost(message)
                }
                outcome = .failure(error)
            } else {
                outcome = .success(Self.rows(of: result))
            }
        }
        // Listeners and lock holders never write, but they too must leave a server that is no longer the primary.
        if PQtransactionStatus(handle) == PQTRANS_IDLE, isReadOnly { close(Self.readOnlyReason) }
        return try outcome.get()
    }

    private func hasInput(within timeout: Duration) -> Bool {
        var socket = pollfd(fd: PQsocket(handle), events: Int16(POLLIN), revents: 0)
        return poll(&socket, 1, Int32(clamping: max(0, Int(timeout / .milliseconds(1))))) > 0
    }

    /// Closes the connection and returns the error that describes why.
    private func lost(_ reason: String? = nil) -> DatabaseError {
        if handle != nil { close(reason ?? String(cString: PQerrorMessage(handle))) }
        return .unavailable(closeReason)
    }

    private func close(_ reason: String) {
        PQfinish(handle)
        handle = nil
        closeReason = reason.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    /// Uses the primary message only: the details can quote personal data.
    private static func error(of result: OpaquePointer) -> DatabaseError {
        func field(_ code: Unicode.Scalar) -> String? {
            PQresultErrorField(result, Int32(code.value)).map { String(cString: $0) }
        }
        let message = field("M") ?? "the connection was lost"
        guard let code = field("C"), !unavailableClasses.contains(code.prefix(2)) else { return .unavailable(message) }
        return .refused(code: code, message: message)
    }

    private static func rows(of result: OpaquePointer) -> [Row] {
        let fields = 0..<PQnfields(result)
        let columns = Dictionary(fields.map { (String(cString: PQfname(result, $0)), Int($0)) }) { first, _ in first }
        return (0..<PQntuples(result)).map { row in
            let values = fields.map {
                PQgetisnull(result, row, $0) == 1 ? nil : String(cString: PQgetvalue(result, row, $0))
            }
            return Row(columns: columns, values: values)
        }
    }
}
