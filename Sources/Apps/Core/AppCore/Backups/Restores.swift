import Database
import Foundation
import Logging
import TandemSDK

/// Collects a backup's rows, applies later erasures to them, and replaces the database in one transaction.
///
/// The table `restores` has at most one row. Files come last, so that an erased file never reaches the store.
struct Restores: Sendable {
    struct ApplicationRestore: APIModel {
        enum State: String, Choice {
            case loading, running, done, failed
        }

        let state: State
        let error: String?
        let keyFingerprint: String
    }

    private struct Due: Decodable {
        let versions: [String: Int]
        let fingerprint: String?
        let takenAt: Date?
        let erasuresKnownAt: Date?
        let clusterSurvived: Bool
    }

    /// Invalidates every ``StandbyCopy``, which a mere reset would leave in use during an outage.
    static let signal = Signal("restored", on: "restores")

    private static let tryLock: SQL = "SELECT WHERE pg_try_advisory_xact_lock(hashtextextended('restore', 0))"
    /// The SQLSTATE codes of a deadlock and of a lock timeout.
    private static let lockConflicts = ["40P01", "55P03"]
    private static let swapAttempts = 10
    private static let assumedAge: TimeInterval = 365 * 86_400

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

    /// Whether the cluster may have a backup's conversations while the database lacks their rows.
    static func isUnfinished(in database: Database) async throws -> Bool {
        try await !database.query("SELECT FROM restores WHERE state <> 'done'").isEmpty
    }

    /// Call it after a commit that has published ``signal``, because an outage could keep that from this instance.
    static func discardCopies(_ services: Services) {
        services.hub.deliver(.signal(signal), to: signal.topic)
        services.hub.publishReset()
    }

    /// Runs a restore when `finish` asks for it. After a crash, the repeated request starts it again on any instance.
    @Sendable func run() async {
        for await _ in wakeUps.stream {
            do {
                guard try await services.database.transaction(replaceDatabase) else { continue }
                logger.notice("the database was restored from a backup")
                Self.discardCopies(services)
            } catch {
                guard !Task.isCancelled else { return }
                _ = try? await services.database.query(
                    """
                    WITH failed AS (
                        UPDATE restores SET state = 'failed', error = \("\(error)") WHERE state = 'running' RETURNING id)
                    DELETE FROM restore_batches USING failed WHERE restore = id
                    """)
            }
        }
    }

    func begin(_ id: String, _ input: RestoreRoutes.RestoreInput) async throws {
        if let reason = Migrations.unknownVersion(among: input.versions, scope.migrations) {
            throw Problem.conflict("The backup comes from a newer release: \(reason). Restore it with that release.")
        }
        let json = String(decoding: try TandemJSON.encode(input.versions), as: UTF8.self)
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
            try await transaction.query(
                """
                INSERT INTO restores (id, versions, fingerprint, taken_at, cluster_survived, erasures_known_at)
                VALUES (\(id), \(json), \(input.keyFingerprint), \(input.time), \(input.clusterSurvived),
                    \(input.erasuresKnownAt))
                """)
        }
    }

    func status(_ id: String) async throws -> ApplicationRestore {
        let rows = try await services.database.query(
            """
            SELECT state, error, \(services.signer.fingerprint)::text AS key_fingerprint
            FROM restores WHERE id = \(id)
            """
        )
        guard let row = rows.first else { throw Problem.notFound("such restore") }
        return try row.decode()
    }

    func require(_ state: ApplicationRestore.State, _ id: String) async throws {
        let actual = try await status(id).state
        guard actual == state else {
            throw Problem.conflict("The restore is \(actual), and must be \(state) for this.")
        }
    }

    func storeBatch(_ number: Int, of id: String, table: String, content: String) async throws {
        try await services.database.query(
            "INSERT INTO restore_batches VALUES (\(id), \(number), \(table), \(content)) ON CONFLICT DO NOTHING")
    }

    func finish(_ id: String, batches: Int) async throws -> ApplicationRestore {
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
            let row = try await transaction.query("SELECT * FROM restores WHERE state = 'running'").first
        else { return false }
        let due = try row.decode(Due.self)
        let since = due.takenAt ?? services.now - Self.assumedAge
        let revocations = Revocations(services)
        try await revocations.keepForRestore(in: transaction)
        let schema = try await RestoreSchema(loading: due.versions, scope.migrations, in: transaction)
        // Before the erasures, which remove the addresses of opt-outs.
        let findings = try await revocations.applyToRestored(
            since: since, fingerprint: due.fingerprint, in: transaction)
        try await erasure.eraseFromRestored(clusterSurvived: due.clusterSurvived, in: transaction)
        try await transaction.run("DELETE FROM restore_batches")
        try await schema.noteReplacedFiles(of: scope.fileTables)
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
        let id = Signer.randomID()
        try await DatabaseRollbacks(services).record(
            .restore, id: id, since: since, clusterSurvived: due.clusterSurvived, erasuresKnownAt: due.erasuresKnownAt,
            in: transaction)
        try await DatabaseRollbacks(services).add(findings, to: id, in: transaction)
        try await transaction.query("UPDATE restores SET state = 'done'")
        try await services.hub.publish(Self.signal, onCommitOf: transaction)
        return true
    }

    func storeFile(_ content: [UInt8], key: String) async throws {
        guard BackupScope.isFileKey(key) else { return }
        for feature in erasure.features { try await feature.willRestore(file: key, content: content) }
        try await services.database.transaction { transaction in
            if try await scope.hasFile(key, in: transaction) { try await services.files.put(content, key: key) }
        }
    }
}
