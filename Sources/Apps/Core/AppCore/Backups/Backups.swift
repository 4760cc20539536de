import Database
import Foundation
import Hummingbird
import Logging
import Synchronization

/// Serves the database as of one moment, and its files, page by page. Any instance can serve any page.
final class Backups: Sendable {
    private struct ApplicationBackup: APIModel {
        let id: String
        let time: Date
        /// The number of migrations of each feature.
        let versions: [String: Int]
        let keyFingerprint: String
    }

    private struct BackupFileKey: APIModel {
        let id: String
    }

    /// A backup from which nothing is read for this many seconds is abandoned.
    private static let idleLimit: TimeInterval = 120
    private static let openLimit = 4
    /// A client that is reading rows requests the next page within this many seconds.
    private static let pageInterval: TimeInterval = 15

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

    var routes: [Route] {
        let (path, access) = ("/application-backups", Access.permission(.manageBackups))
        return [
            Route(.post, path, "Begin a backup of the database and files", access: access, statuses: [201]) { _, user in
                try await self.begin(by: user)
            },
            Route(
                .get, "\(path)/{id}/rows", "Read a backup's next rows", access: access,
                query: Route.paging.filter { $0.name == "cursor" }
            ) { call, _ in
                try await self.read(call["id"]) { try await self.rows(after: call.query["cursor"], in: $0) }
            },
            Route(.get, "\(path)/{id}/files", "List a backup's files", access: access, query: Route.paging) { call, _ in
                let keys = try await self.read(call["id"]) {
                    try await self.scope.fileKeys(after: call.query["cursor"] ?? "", limit: call.limit + 1, in: $0)
                }
                return ItemList(keys.map { BackupFileKey(id: $0) }, limit: call.limit, cursor: \.id)
            },
            Route(
                .get, "\(path)/{id}/files/{fileId}", "Read a file; 204 if it has been deleted since the backup began",
                access: access, output: .bytes, statuses: [200, 204]
            ) { call, _ in try await self.file(call["fileId"], of: call["id"]) },
            Route(.delete, "\(path)/{id}", "End a backup and release its snapshot", access: access) { call, _ in
                let id = call["id"]
                try await call.services.database.query("DELETE FROM backups WHERE id = \(id)")
                self.snapshots.withLock { $0[id] = nil }
                return NoContent()
            },
        ]
    }

    /// Releases the snapshots of backups that were abandoned, or ended on another instance.
    @Sendable func releaseSnapshots() async {
        while (try? await Task.sleep(for: .seconds(2))) != nil {
            let held = snapshots.withLock { Array($0.keys) }
            guard !held.isEmpty, let open = try? await openBackups() else { continue }
            snapshots.withLock { for id in held where !open.contains(id) { $0[id] = nil } }
        }
    }

    static func isAnyBeingRead(_ services: Services) async throws -> Bool {
        try await !services.database.query("SELECT FROM backups WHERE used_at > \(services.now - pageInterval)").isEmpty
    }

    private func rows(after cursor: String?, in snapshot: Transaction) async throws -> BackupRows {
        if let cursor, let page = try await BackupIdentifiers(services: services).page(after: cursor, in: snapshot) {
            return page
        }
        return try await BackupRows.page(after: cursor, of: scope.tables(in: snapshot), in: snapshot)
    }

    private func openBackups() async throws -> [String] {
        try await services.database.query("DELETE FROM backups WHERE used_at < \(services.now - Self.idleLimit)")
        return try await services.database.query("SELECT id FROM backups").map { try $0.get("id") }
    }

    private func begin(by user: Principal) async throws -> ApplicationBackup {
        guard try await openBackups().count < Self.openLimit else {
            throw Problem.conflict("\(Self.openLimit) backups are in progress. Try again when one has ended.")
        }
        let (id, snapshot) = (Signer.randomID(), try await DatabaseSnapshot(of: services.database))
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

    private func file(_ key: String, of id: String) async throws -> Response {
        try await renew(id)
        guard try await scope.hasFile(key, in: services.database), let content = try await services.files.get(key)
        else {
            return Response(status: .noContent)
        }
        return Response(200, content, type: "application/octet-stream")
    }
}
