import AppCore
import CPostgres
import Foundation
import JSONDocuments

/// A connection to an integration's database for one statement. Its methods block, until the deadline at most.
final class PostgresSession {
    /// A failure with the server's own message, which only a test shows.
    struct Refusal: Error {
        let failure: DataActionFailure
        let serverMessage: String
        var canQuoteData = false
    }

    private static let trustStore = "/etc/ssl/certs/ca-certificates.crt"
    /// Keeps libpq from using the files in the service account's home.
    private static let noFile = "/dev/null/none"
    private static let noPrimary = DataActionFailure(.unreachable, "The database is read-only (SQLSTATE 25006).")

    private let deadline: ContinuousClock.Instant
    private let isReadOnly: Bool
    private var handle: OpaquePointer?
    private var isCommitting = false

    /// - Parameter isReadOnly: allows a replica. Otherwise the session uses the first address that accepts writes.
    init(deadline: ContinuousClock.Instant, isReadOnly: Bool) {
        self.deadline = deadline
        self.isReadOnly = isReadOnly
    }

    /// Closing rolls back a transaction that has not committed.
    deinit { PQfinish(handle) }

    func connect(to integration: Integration, password: String, _ policy: AddressPolicy) throws {
        guard let address = PostgresAddress(integration.baseUrl) else { throw lost() }
        let allowed = try address.resolve(policy)
        // With `hostaddr`, libpq connects to the checked addresses, and uses `host` only to verify the certificate.
        let settings: KeyValuePairs<String, String?> = [
            "hostaddr": allowed.joined(separator: ","),
            "host": allowed.map { _ in address.host }.joined(separator: ","),
            "port": address.port, "dbname": address.database, "user": integration.username, "password": password,
            "sslmode": integration.tls.rawValue,
            "sslrootcert": integration.tls == .verifyFull ? Self.trustStore : Self.noFile, "sslcert": Self.noFile,
            "gssencmode": "disable", "client_encoding": "UTF8", "application_name": "tandem-data-action",
            "target_session_attrs": isReadOnly ? "any" : "read-write",
        ]
        handle = Self.withCStrings(settings.map { $0.key }) { names in
            Self.withCStrings(settings.map { $0.value }) { PQconnectStartParams(names, $0, 0) }
        }
        PQsetNoticeProcessor(handle, { _, _ in }, nil)
        // Only a verbose message has the SQLSTATE of a refused connection.
        PQsetErrorVerbosity(handle, PQERRORS_VERBOSE)
        var progress = PGRES_POLLING_WRITING
        while progress != PGRES_POLLING_OK {
            guard progress != PGRES_POLLING_FAILED, PQstatus(handle) != CONNECTION_BAD else { throw lost() }
            try wait(for: progress == PGRES_POLLING_READING ? POLLIN : POLLOUT)
            progress = PQconnectPoll(handle)
        }
        // Trust, ident and Kerberos would lend this machine's identity to the action's author.
        guard PQconnectionUsedPassword(handle) == 1 else {
            throw DataActionFailure(.credentials, "The database did not ask for the password. It must require one.")
        }
        PQsetnonblocking(handle, 1)
    }

    /// Runs the statement in a transaction, which commits only if the result is within the limits.
    func rows(of statement: String, _ parameters: [String?], _ sql: DataAction.SQLRequest) throws -> [JSONValue] {
        try run(isReadOnly ? "BEGIN READ ONLY" : "BEGIN")
        try run("SET LOCAL statement_timeout = \(max(1, millisecondsLeft))")
        // Frees the statement's locks if this instance freezes before it commits.
        try run("SET LOCAL idle_in_transaction_session_timeout = \(max(1, millisecondsLeft))")
        let inner = statement.trimmingCharacters(in: CharacterSet.whitespacesAndNewlines.union([";"]))
        // The server converts the types, and cuts a huge row before libpq would buffer it.
        let wrapped = """
            WITH tandem_rows AS (\(inner)
            ) SELECT left(row_to_json(tandem_rows.*)::text, \(ActionCall.responseLimit + 1))
            FROM tandem_rows LIMIT \(sql.rowLimit + 1)
            """
        var rows: [JSONValue] = []
        var size = 0
        try run(wrapped, parameters) { bytes in
            size += bytes.count
            guard size <= ActionCall.responseLimit else {
                throw DataActionFailure(.invalidResponse, DataActionFailure.tooLarge.message)
            }
            guard rows.count < sql.rowLimit else {
                throw DataActionFailure(.invalidResponse, "The result has more rows than the limit of \(sql.rowLimit).")
            }
            guard let row = try? JSONParser.parse(Array(bytes)) else {
                throw DataActionFailure(.invalidResponse, "A row repeats a column name, or is nested too deeply.")
            }
            rows.append(row)
        }
        isCommitting = !isReadOnly
        try run(isReadOnly ? "ROLLBACK" : "COMMIT")
        return rows
    }

    private func run(
        _ text: String, _ parameters: [String?] = [], row: (UnsafeRawBufferPointer) throws -> Void = { _ in }
    ) throws {
        try wait(for: POLLOUT)
        let sent = Self.withCStrings(parameters) {
            PQsendQueryParams(handle, text, Int32(parameters.count), nil, $0, nil, nil, 0)
        }
        guard sent == 1, PQsetSingleRowMode(handle) == 1 else { throw lost() }
        while PQflush(handle) == 1 { try wait(for: POLLOUT) }
        while true {
            while PQisBusy(handle) == 1 {
                try wait(for: POLLIN)
                guard PQconsumeInput(handle) == 1 else { throw lost() }
            }
            guard let result = PQgetResult(handle) else { return }
            defer { PQclear(result) }
            switch PQresultStatus(result) {
            case PGRES_COMMAND_OK, PGRES_TUPLES_OK: continue
            case PGRES_SINGLE_TUPLE:
                try row(UnsafeRawBufferPointer(start: PQgetvalue(result, 0, 0), count: Int(PQgetlength(result, 0, 0))))
            default: throw refusal(result)
            }
        }
    }

    private var millisecondsLeft: Int32 { Int32(clamping: Int((deadline - .now) / .milliseconds(1))) }

    private func wait(for event: Int32) throws {
        var socket = pollfd(fd: PQsocket(handle), events: Int16(event), revents: 0)
        while case let left = millisecondsLeft, left > 0 {
            if poll(&socket, 1, left) > 0 { return }
        }
        throw DataActionFailure.timeout(mayHaveRun: isCommitting)
    }

    private func lost() -> Refusal {
        let message = String(cString: PQerrorMessage(handle))
        if message.contains("session is read-only") { return Refusal(failure: Self.noPrimary, serverMessage: message) }
        let failure =
            message.contains(" 28P01:") || message.contains(" 28000:")
            ? DataActionFailure(.credentials, "The database refused the credentials.")
            : DataActionFailure(.unreachable, "The connection to the database failed.", mayHaveRun: isCommitting)
        return Refusal(failure: failure, serverMessage: message)
    }

    private func refusal(_ result: OpaquePointer) -> any Error {
        func field(_ code: Unicode.Scalar) -> String? {
            PQresultErrorField(result, Int32(code.value)).map { String(cString: $0) }
        }
        guard let code = field("C")?.prefix(5) else { return lost() }
        if code == "25006", !isReadOnly { return Refusal(failure: Self.noPrimary, serverMessage: field("M") ?? "") }
        if code == "57014" || code == "25P03" { return DataActionFailure.timeout(mayHaveRun: isCommitting) }
        // Lack of resources, and shutdown.
        if code.hasPrefix("53") || code.hasPrefix("57") { return lost() }
        return Refusal(
            failure: DataActionFailure(.status, "The database refused the statement with SQLSTATE \(code)."),
            serverMessage: field("M") ?? "", canQuoteData: !code.hasPrefix("42"))
    }

    /// The list ends with a null pointer.
    private static func withCStrings<Value>(_ texts: [String?], _ use: ([UnsafePointer<CChar>?]) -> Value) -> Value {
        let copies = texts.map { $0.flatMap { strdup($0) } }
        defer { for copy in copies { free(copy) } }
        return use(copies.map { UnsafePointer($0) } + [nil])
    }
}
