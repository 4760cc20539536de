import Foundation
import NIOPosix
import Synchronization

/// Files in a folder, spread over subfolders by the last two characters of their keys.
package final class FolderStore: FileStore {
    /// No computation runs on these, so a file waits only for the disk.
    private static let threads: NIOThreadPool = {
        let pool = NIOThreadPool(numberOfThreads: 8)
        pool.start()
        return pool
    }()

    private let directory: URL
    private let isFlat: Bool
    /// The subfolders whose own entries are known to be on the disk.
    private let durableFolders = Mutex<Set<String>>([])

    /// - Parameter isFlat: uses no subfolders, for files that other programs pick up.
    package init(directory: String, isFlat: Bool = false) throws {
        self.isFlat = isFlat
        self.directory = URL(filePath: directory)
        try FileManager.default.createDirectory(
            at: self.directory, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    }

    package func put(_ content: [UInt8], key: String) async throws {
        try await onThread(key) { [self] file in
            let folder = file.deletingLastPathComponent().path
            if !FileManager.default.fileExists(atPath: folder) {
                durableFolders.withLock { _ = $0.remove(folder) }
                try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
            }
            try Data(content).write(to: file)
            try Self.sync(file.path)
            try Self.sync(folder)
            // A sync waits for the disk even if nothing has changed.
            guard !isFlat, !durableFolders.withLock({ $0.contains(folder) }) else { return }
            try Self.sync(directory.path)
            durableFolders.withLock { _ = $0.insert(folder) }
        }
    }

    private static func sync(_ path: String) throws {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        defer { close(descriptor) }
        guard fsync(descriptor) == 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
    }

    package func get(_ key: String) async throws -> [UInt8]? {
        try await onThread(key) { file in
            do {
                return Array(try Data(contentsOf: file))
            } catch  where !FileManager.default.fileExists(atPath: file.path) {
                return nil
            }
        }
    }

    package func delete(_ key: String) async throws {
        try await onThread(key) { file in
            do {
                try FileManager.default.removeItem(at: file)
            } catch  where !FileManager.default.fileExists(atPath: file.path) {
                return
            }
        }
    }

    /// A page is one subfolder.
    package func list(after cursor: String?) async throws -> FilePage {
        let remaining = isFlat ? ["."] : try await groups().filter { $0 > cursor ?? "" }.sorted()
        guard let group = remaining.first else { return FilePage() }
        let keys = try await keys(in: group)
        return try await Self.threads.runIfActive { [directory] in
            var page = FilePage(nextCursor: remaining.count > 1 ? group : nil)
            for key in keys {
                let facts = try? FileManager.default.attributesOfItem(atPath: "\(directory.path)/\(group)/\(key)")
                page.writtenAt[key] = facts?[.modificationDate] as? Date
            }
            return page
        }
    }

    /// Returns the names of the subfolders that hold files.
    package func groups() async throws -> [String] { try await keys(in: ".").filter { $0.count == 2 } }

    package func keys(in group: String) async throws -> [String] {
        try await Self.threads.runIfActive { [directory] in
            try FileManager.default.contentsOfDirectory(atPath: directory.appending(component: group).path)
        }
    }

    private func onThread<Result: Sendable>(
        _ key: String, _ body: @escaping @Sendable (URL) throws -> Result
    ) async throws -> Result {
        let file =
            isFlat ? directory.appending(component: key) : directory.appending(components: String(key.suffix(2)), key)
        do {
            return try await Self.threads.runIfActive { try body(file) }
        } catch {
            throw FileStoreError(description: "\(file.path): \(error.localizedDescription)")
        }
    }
}
