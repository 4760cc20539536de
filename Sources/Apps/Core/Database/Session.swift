import CPostgres
import Foundation

/// One libpq connection to one server. Its calls block, and it never reconnects.
///
/// It never sends a cancel request: that would end a commit's wait for the standby, and publish unreplicated rows.
final class Session {
    /// The server cancels a statement after 10 s; this limit covers a server that does not respond at all.
    static let responseTimeout = Duration.seconds(12)
    private static let readOnlyReason = "the server is read-only"
    private static let waitInterval = Duration.milliseconds(500)
    /// SQLSTATE classes of connection failures, lack of resources, and shutdown or cancellation.
    private static let unavailableClasses: Set<Substring> = ["08", "53", "57"]
    /// The SQLSTATE codes of a write on a read-only server, and of a transaction that was silent for too long.
    private static let closingCodes: Set<String> = ["25006", "25P03"]
    private static let fullDiskCode = "53100"

    let address: ServerAddress
    /// Called at intervals while the server is silent. It returns a reason to stop waiting, or nil.
    var whileWaiting: () -> String? = { nil }
    var onFullDisk: () -> Void = {}
    /// The command tag of the last statement, such as `INSERT 0 1`.
    private(set) var tag = ""
    /// The last warning of the last call.
    private(set) var warning: String?
    /// Whether the open transaction has run `SET`, or a statement whose first column is `set_config`.
    private(set) var hasLocalSettings = false
    var statements = StatementCache()
    private var isCommitUnconfirmed = false
    private var handle: OpaquePointer?
    private var closeReason = "the connection is not open"

    init(_ address: ServerAddress, waitsLonger: Bool = true) throws {
        self.address = address
        handle = address.connect(waitsLonger: waitsLonger)
        // A blocking send to a frozen server would have no time limit.
        guard PQstatus(handle) == CONNECTION_OK, PQsetnonblocking(handle, 1) == 0 else { throw lost() }
        PQsetNoticeReceiver(
            handle,
            { context, notice in
                guard let context, let notice else { return }
                Unmanaged<Session>.fromOpaque(context).takeUnretainedValue().receive(notice)
            }, Unmanaged.passUnretained(self).toOpaque())
    }

    deinit { PQfinish(handle) }

    var isOpen: Bool { handle != nil }
    /// Whether it is open and outside a transaction.
    var isIdle: Bool { PQtransactionStatus(handle) == PQTRANS_IDLE }
    /// An idle connection has input only if the server is closing it.
    var isReusable: Bool { isIdle && !wait(for: POLLIN, upTo: .zero) }
    /// The process id from the handshake. A pooler makes one up.
    var announcedProcess: Int { Int(PQbackendPID(handle)) }

    /// The server reports changes of both settings with its next response.
    private var isReadOnly: Bool {
        ["in_hot_standby", "default_transaction_read_only"].contains { (name: String) in
            PQparameterStatus(handle, name).map { String(cString: $0) } == "on"
        }
    }

    func query(_ sql: SQL, timeout: Duration = responseTimeout) throws -> [Row] {
        try send(sql.text, storableParameters(of: sql), timeout: timeout)
    }

    /// - Parameter statement: a text, or the name of a prepared statement.
    func send(
        _ statement: String, isPrepared: Bool = false, _ parameters: [String?], timeout: Duration = responseTimeout
    ) throws -> [Row] {
        let copies = parameters.map { $0.flatMap { strdup($0) } }
        defer { for copy in copies { free(copy) } }
        let values: [UnsafePointer<CChar>?] = copies.map { UnsafePointer($0) }
        let sent =
            isPrepared
            ? PQsendQueryPrepared(handle, statement, Int32(values.count), values, nil, nil, 0)
            : PQsendQueryParams(handle, statement, Int32(values.count), nil, values, nil, nil, 0)
        guard sent == 1 else { throw lost() }
        return try results(within: timeout)
    }

    func prepare(_ text: String, as name: String) throws {
        guard PQsendPrepare(handle, name, text, 0, nil) == 1 else { throw lost() }
        _ = try results(within: Self.responseTimeout)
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
        if payloads.isEmpty, wait(for: POLLIN, upTo: timeout) {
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

    private func receive(_ notice: OpaquePointer) {
        guard Self.field("V", of: notice) == "WARNING" else { return }
        warning = Self.field("M", of: notice)
        // The text is translated and the SQLSTATE is generic, so only the source file identifies this warning.
        if Self.field("F", of: notice) == "syncrep.c" { isCommitUnconfirmed = true }
    }

    private func results(within timeout: Duration) throws -> [Row] {
        let deadline = ContinuousClock.now + timeout
        var outcome: Result<[Row], DatabaseError> = .success([])
        warning = nil
        while let result = try nextResult(by: deadline) {
            defer { PQclear(result) }
            if PQresultStatus(result) == PGRES_FATAL_ERROR {
                let error = Self.error(of: result)
                if Self.field("C", of: result) == Self.fullDiskCode { onFullDisk() }
                if case .refused(let code, let message) = error, Self.closingCodes.contains(code) {
                    throw lost(message)
                }
                outcome = .failure(error)
            } else {
                tag = String(cString: PQcmdStatus(result))
                let isSetConfig = PQnfields(result) > 0 && strcmp(PQfname(result, 0), "set_config") == 0
                if tag == "SET" || isSetConfig { hasLocalSettings = true }
                outcome = .success(Self.rows(of: result))
            }
        }
        if isIdle { hasLocalSettings = false }
        if isCommitUnconfirmed { throw lost("no standby has confirmed the commit, so it may be lost") }
        // Listeners and lock holders never write, but they too must leave a server that is no longer the primary.
        if isIdle, isReadOnly { close(Self.readOnlyReason) }
        return try outcome.get()
    }

    private func nextResult(by deadline: ContinuousClock.Instant) throws -> OpaquePointer? {
        while true {
            let unsent = PQflush(handle)
            guard PQisBusy(handle) == 1 else { return PQgetResult(handle) }
            guard unsent >= 0 else { throw lost() }
            guard ContinuousClock.now < deadline else { throw lost("no response in time") }
            if wait(for: unsent == 1 ? POLLIN | POLLOUT : POLLIN, upTo: min(Self.waitInterval, deadline - .now)) {
                guard PQconsumeInput(handle) == 1 else { throw lost() }
            } else if let reason = whileWaiting() {
                throw lost(reason)
            }
        }
    }

    private func wait(for events: Int32, upTo timeout: Duration) -> Bool {
        var socket = pollfd(fd: PQsocket(handle), events: Int16(events), revents: 0)
        return poll(&socket, 1, Int32(clamping: max(0, Int(timeout / .milliseconds(1))))) > 0
    }

    /// Closes the connection and returns the error that describes why.
    func lost(_ reason: String? = nil) -> DatabaseError {
        if handle != nil { close(reason ?? String(cString: PQerrorMessage(handle))) }
        return .unavailable(closeReason)
    }

    func close(_ reason: String) {
        PQfinish(handle)
        handle = nil
        closeReason = reason.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    private static func field(_ code: Unicode.Scalar, of result: OpaquePointer) -> String? {
        PQresultErrorField(result, Int32(code.value)).map { String(cString: $0) }
    }

    /// Uses the primary message only: the details can quote personal data.
    private static func error(of result: OpaquePointer) -> DatabaseError {
        let message = field("M", of: result) ?? "the connection was lost"
        guard let code = field("C", of: result), !unavailableClasses.contains(code.prefix(2)) else {
            return .unavailable(message)
        }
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
