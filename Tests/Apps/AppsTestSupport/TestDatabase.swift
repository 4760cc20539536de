package import Database
import Foundation
import Logging

/// Runs `body` against a PostgreSQL of its own, in a folder that only the test's user may enter.
package func withPostgres(subfolder: String = "postgres", _ body: (Database) async throws -> Void) async throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "tandem-\(UUID().uuidString)")
    try FileManager.default.createDirectory(
        at: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    defer { try? FileManager.default.removeItem(at: folder) }
    let server = try await PostgresServer(
        directory: folder.appending(path: subfolder).path, programs: nil, logger: Logger(label: "test"))
    async let _: Void = server.run()
    let database = Database(url: server.url, connections: 4)
    while (try? await database.query("SELECT 1")) == nil { try await Task.sleep(for: .milliseconds(50)) }
    try await body(database)
}
