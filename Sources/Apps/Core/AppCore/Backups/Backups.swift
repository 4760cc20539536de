import Database
import Foundation
import Logging
import Synchronization

/// Serves the database as of one moment, and its files, page by page. Any instance can serve any page.
final class Backups: Sendable {
    struct ApplicationBackup: APIModel {
        let id: String
        let time: Date
        /// The number of migrations of each feature.
        let versions: [String: Int]
        let keyFingerprint: String
    }

    /// A backup from which nothing is read for this many seconds is abandoned.
    private static let idleLimit: TimeInterval = 120
    private static let openLimit = 4

    private let scope: BackupScope
    private let services: Services
    private let logger: Logger
    /// The snapshots of the backups that began on this instance.
    private let snapshots = Mutex<[String: DatabaseSnapshot]>([:])

    init(_ scope: BackupScope, _ services: Services, _ logger: Logger) {
        self.scope = scope
        self.services = services
        self.logger = logger
    }

    /// Releases the snapshots of backups that were abandoned, or ended on another instance.
    @Sendable func releaseSnapshots() async {
        await services.scheduler.loop("backup snapshots", every: .seconds(2), followsClock: true).run {
            let held = snapshots.withLock { Array($0.keys) }
            guard !held.isEmpty, let open = try? await openBackups() else { return }
            snapshots.withLock { for id in held where !open.contains(id) { $0[id] = nil } }
        }
    }

    func rows(of id: String, after cursor: String?) async throws -> BackupRows {
        try await read(id) { snapshot in
            guard cursor == BackupRows.lastCursor else {
                return try await BackupRows.page(after: cursor, of: scope.tables(in: snapshot), in: snapshot)
            }
            let number = try await ErasureDigests(services: services).lastNumber(in: snapshot)
            return BackupRows(table: ErasureDigests.lastNumberTable, content: number, nextCursor: nil)
        }
    }

    func fileKeys(of id: String, after cursor: String, limit: Int) async throws -> [String] {
        try await read(id) { try await scope.fileKeys(after: cursor, limit: limit, in: $0) }
    }

    /// Returns nil if the file has been deleted since the backup began.
    func file(_ key: String, of id: String) async throws -> [UInt8]? {
        try await renew(id)
        guard try await scope.hasFile(key, in: services.database) else { return nil }
        return try await services.files.get(key)
    }

    func expectsFile(_ key: String) async throws -> Bool { try await scope.expectsFile(key, in: services.database) }

    func end(_ id: String) async throws {
        try await services.database.query("DELETE FROM backups WHERE id = \(id)")
        snapshots.withLock { $0[id] = nil }
    }

    private func openBackups() async throws -> [String] {
        try await services.database.query("DELETE FROM backups WHERE used_at < \(services.now - Self.idleLimit)")
        return try await services.database.query("SELECT id FROM backups").map { try $0.get("id") }
    }

    func begin(by user: Principal) async throws -> ApplicationBackup {
        guard try await openBackups().count < Self.openLimit else {
            throw Problem.conflict("\(Self.openLimit) backups are in progress. Try again when one has ended.")
        }
        let id = Signer.randomID()
        let snapshot = try await DatabaseSnapshot(of: services.tables, in: services.database)
        try await services.database.query("INSERT INTO backups VALUES (\(id), \(snapshot.name), \(services.now))")
        snapshots.withLock { $0[id] = snapshot }
        logger.notice("a backup begins", metadata: ["backup": "\(id)", "by": "\(user.id)"])
        var versions = try await read(id, Migrations.versions)
        versions[BackupScope.ownMigrations.feature] = nil
        return ApplicationBackup(
            id: id, time: services.now, versions: versions, keyFingerprint: services.signer.fingerprint)
    }

    /// Extends a backup's lifetime and returns the name of its snapshot.
    @discardableResult private func renew(_ id: String) async throws -> String {
        let rows = try await services.database.query(
            "UPDATE backups SET used_at = \(services.now) WHERE id = \(id) RETURNING snapshot")
        guard let row = rows.first else { throw Problem.notFound("such backup in progress") }
        return try row.get("snapshot")
    }

    private func read<Result>(_ id: String, _ body: (Transaction) async throws -> Result) async throws -> Result {
        do {
            return try await DatabaseSnapshot.read(renew(id), in: services.database, body)
        } catch DatabaseError.refused(let code, _) where ["22023", "42704"].contains(code) {
            // Either code means an unknown snapshot, depending on the version of PostgreSQL.
            throw Problem.conflict("The instance or database that began this backup has restarted. Begin a new backup.")
        }
    }
}
