import Database
import Logging
import TandemSDK

/// Collects a backup's rows, applies later erasures to them, and replaces the database in one transaction.
///
/// The table `restores` has at most one row. Files come last, so that an erased file never reaches the store.
struct Restores: Sendable {
    private struct RestoreInput: APIModel {
        static let rules: [String: FieldRule] = [
            "versions": FieldRule(.integer(0...100_000), count: 0...200),
            "replace": FieldRule(note: "Also replace a database that is in use.", standard: .flag(false)),
        ]

        let versions: [String: Int]
        let replace: Bool
    }

    private struct RestoreFinishInput: APIModel {
        let batches: Int
    }

    private struct ApplicationRestore: APIModel {
        enum State: String, Choice {
            case loading, running, done, failed
        }

        let state: State
        let error: String?
        let keyFingerprint: String
    }

    /// Above the largest mail with its added headers.
    private static let fileLimit = 44 << 20
    private static let tryLock: SQL = "SELECT WHERE pg_try_advisory_xact_lock(hashtextextended('restore', 0))"
    /// The SQLSTATE codes of a deadlock and of a lock timeout.
    private static let lockConflicts = ["40P01", "55P03"]
    private static let swapAttempts = 10

    private let scope: BackupScope
    private let erasure: ErasureConsumer
    private let services: Services
    private let logger: Logger
    private let wakeUps = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    init(_ scope: BackupScope, _ erasure: ErasureConsumer, _ services: Services, _ logger: Logger) {
        self.scope = scope
        self.erasure = erasure
        self.services = services
        self.logger = logger
    }

    var routes: [Route] {
        let (path, access) = ("/application-restores/{id}", Access.permission(.manageBackups))
        return [
            Route(.put, path, "Begin to restore a backup", access: access) { (call, user, input: RestoreInput) in
                try await begin(call["id"], input)
                logger.notice("a restore begins", metadata: ["backup": "\(call["id"])", "by": "\(user.id)"])
                return try await status(call["id"])
            },
            Route(
                .post, "\(path)/rows", "Upload the content of one page of rows", access: access,
                query: [.required("table", .identifier), .required("batch", .integer(0...100_000_000))], input: .bytes
            ) { call, _ in try await storeBatch(call) },
            Route(
                .post, "\(path)/finish", "Replace the database; repeat this request while the state is running",
                access: access
            ) { (call, _, input: RestoreFinishInput) in try await finish(call["id"], batches: input.batches) },
            Route(
                .put, "\(path)/files/{fileId}", "Upload a file, which is stored unless it was erased",
                access: access, input: .bytes
            ) { call, _ in try await storeFile(call) },
        ]
    }

    /// Runs a restore when `finish` asks for it. After a crash, the repeated request starts it again on any instance.
    @Sendable func run() async {
        for await _ in wakeUps.stream {
            do {
                guard try await services.database.transaction(replaceDatabase) else { continue }
                logger.notice("the database was restored from a backup")
                services.hub.publishReset()
            } catch {
                guard !Task.isCancelled else { return }
                _ = try? await services.database.query(
                    """
                    WITH failed AS (UPDATE restores SET state = 'failed', error = \("\(error)") WHERE state = 'running' RETURNING id)
                    DELETE FROM restore_batches USING failed WHERE restore = id
                    """)
            }
        }
    }

    private func begin(_ id: String, _ input: RestoreInput) async throws {
        if let reason = Migrations.unknownVersion(among: input.versions, scope.migrations) {
            throw Problem.conflict("The backup comes from a newer release: \(reason). Restore it with that release.")
        }
        let versions = String(decoding: try TandemJSON.encode(input.versions), as: UTF8.self)
        try await services.database.transaction { transaction in
            guard try await !transaction.query(Self.tryLock).isEmpty else {
                throw Problem.conflict("A restore is running. Try again when it has ended.")
            }
            if !input.replace {
                guard try await transaction.query("SELECT FROM restores WHERE id = \(id) AND state = 'done'").isEmpty
                else { return }
                let used = try await scope.tablesInUse(in: transaction).joined(separator: ", ")
                guard used.isEmpty else {
                    throw Problem(
                        409, "database-in-use", "The database is in use", "The database has data in: \(used).")
                }
            }
            try await transaction.query("DELETE FROM restores")
            try await transaction.query("INSERT INTO restores (id, versions) VALUES (\(id), \(versions))")
        }
    }

    private func status(_ id: String) async throws -> ApplicationRestore {
        guard let row = try await services.database.query("SELECT * FROM restores WHERE id = \(id)").first,
            let state = ApplicationRestore.State(rawValue: try row.get("state"))
        else { throw Problem.notFound("such restore") }
        return ApplicationRestore(
            state: state, error: try row.optional("error"), keyFingerprint: services.signer.fingerprint)
    }

    private func require(_ state: ApplicationRestore.State, _ id: String) async throws {
        let actual = try await status(id).state
        guard actual == state else {
            throw Problem.conflict("The restore is \(actual), and must be \(state) for this.")
        }
    }

    private func storeBatch(_ call: Call) async throws -> NoContent {
        try await require(.loading, call["id"])
        let bytes = try await call.bytes(limit: BackupRows.contentLimit)
        guard !bytes.contains(0), let content = String(validating: bytes, as: UTF8.self) else {
            throw Problem.malformed("The body is not the content of a page of rows.")
        }
        try await services.database.query(
            """
            INSERT INTO restore_batches VALUES (\(call["id"]), \(call.query["batch"]), \(call.query["table"]), \(content))
            ON CONFLICT DO NOTHING
            """)
        return NoContent()
    }

    private func finish(_ id: String, batches: Int) async throws -> ApplicationRestore {
        try await services.database.query(
            """
            UPDATE restores SET state = 'running'
            WHERE id = \(id) AND state = 'loading' AND (SELECT count(*) FROM restore_batches) = \(batches)
            """)
        let status = try await status(id)
        guard status.state != .loading else { throw Problem.invalid("/batches", "is not the number that was uploaded") }
        if status.state == .running { wakeUps.continuation.yield() }
        return status
    }

    /// Returns false if no restore is due, or another instance runs it.
    private func replaceDatabase(_ transaction: Transaction) async throws -> Bool {
        guard try await !transaction.query(Self.tryLock).isEmpty,
            let row = try await transaction.query("SELECT versions FROM restores WHERE state = 'running'").first
        else { return false }
        let versions = try TandemJSON.decode([String: Int].self, from: row.document("versions").encoded)
        let schema = try await RestoreSchema(loading: versions, scope.migrations, in: transaction)
        try await erasure.eraseFromRestored(transaction)
        try await transaction.run("DELETE FROM restore_batches")
        for attempt in 1...Self.swapAttempts {
            do {
                try await transaction.savepoint { _ in try await schema.replaceLiveTables() }
                break
            } catch DatabaseError.refused(let code, _)
                where Self.lockConflicts.contains(code) && attempt < Self.swapAttempts
            {
                continue
            }
        }
        try await transaction.query("UPDATE restores SET state = 'done'")
        return true
    }

    private func storeFile(_ call: Call) async throws -> NoContent {
        try await require(.done, call["id"])
        let (key, content) = (call["fileId"], try await call.bytes(limit: Self.fileLimit))
        try await services.database.transaction { transaction in
            if try await scope.hasFile(key, in: transaction) { try await services.files.put(content, key: key) }
        }
        return NoContent()
    }
}
