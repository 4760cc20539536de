import Database
import FileStorage

/// Moves the files of `files.directory` into the database. The folder's content is the only state, so it can resume.
package struct FileMove: Sendable {
    private static let retryInterval = Duration.seconds(30)

    private let store: MovingStore
    private let scope: BackupScope
    private let database: Database

    /// For use without an instance.
    package init(_ settings: Settings, features: [any Feature.Type]) throws {
        guard settings.files.database, let directory = settings.files.directory else {
            throw StartupError("Set files.database to true, and leave the folder in files.directory.")
        }
        guard let url = settings.database.url else {
            throw StartupError("With database.directory, the running instance moves the files. Watch its log.")
        }
        database = Database(url: url, connections: 1)
        store = MovingStore(from: try FolderStore(directory: directory), to: DatabaseStore(database))
        scope = BackupScope(features, [])
    }

    init?(_ scope: BackupScope, _ services: Services) {
        guard let store = services.files as? MovingStore else { return nil }
        self.store = store
        self.scope = scope
        database = services.database
    }

    /// Returns a summary. A file without a row stays: it may have been erased, or this may be the wrong database.
    package func run() async throws -> String {
        var moved = 0
        var unused = 0
        var failure: FileStoreError?
        for group in try await store.source.groups() {
            for key in try await store.source.keys(in: group) {
                try Task.checkCancellation()
                do {
                    if try await move(key) { moved += 1 } else { unused += 1 }
                } catch let error as FileStoreError {
                    failure = error
                }
            }
        }
        if let failure { throw failure }
        return "All files are in the database: \(moved) moved now, and \(unused) that nothing uses stay in the folder."
    }

    func runUntilDone(_ services: Services) async -> String? {
        let attempts = services.scheduler.loop("file move", every: Self.retryInterval)
        while await attempts.next() {
            do {
                return try await run()
            } catch {
                guard !Task.isCancelled else { break }
                services.failures.report("moving files into the database failed and will resume", error)
            }
        }
        return nil
    }

    private func move(_ key: String) async throws -> Bool {
        try await database.transaction { transaction in
            guard try await scope.hasFile(key, in: transaction) else { return false }
            try await store.move(key)
            return true
        }
    }
}
