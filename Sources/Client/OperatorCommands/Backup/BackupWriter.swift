import APIClient
import Foundation
import JSONDocuments
import Primitives

/// Reads backups and keys from a server, and writes their files.
struct BackupWriter {
    struct WrittenKeys {
        /// The number of customers and conversations whose keys the file has.
        let holders: Int
        let lastErasure: JSONValue
        /// Why erasures must keep waiting.
        let obstacle: String?
    }

    struct WrittenBackup {
        let records: Int
        let hasApplications: Bool
        let files: (expected: Int, missing: Int)
    }

    let client: APIClient
    private let options: ServerOptions
    private let identity: String?

    init(_ options: ServerOptions, identity: String?) throws {
        client = try options.client()
        self.options = options
        self.identity = identity
    }

    /// Writes a backup. Write the keys afterwards, so that they cover everything in it.
    func write(_ file: String, keys: String, clusterOnly: Bool) async throws -> WrittenBackup {
        // The key file is checked first, because reading a backup creates keys for customers who have none.
        let header = try await header()
        try expectKeys(keys, of: header.cluster)
        // The applications come first, so that the cluster's part has every conversation that their rows refer to.
        var applications = try ApplicationBackup(beside: file, identity: identity, options)
        let draft = clusterOnly ? nil : try await applications.write(header: header)
        defer { draft?.discard() }
        guard draft != nil || !FileManager.default.fileExists(atPath: applications.path) else {
            throw CommandFailure(
                .failed,
                "This backup covers only the cluster, and would be restored with the older \(applications.path). "
                    + "Choose another name or delete that file; nothing was written.")
        }
        let records = try await write(file, .records, of: "backups").count
        try draft?.finish()
        return WrittenBackup(records: records, hasApplications: draft != nil, files: applications.files)
    }

    /// Writes all pages of a list into a file.
    /// - Parameter appendix: receives the first page after the last one was read, and returns further records.
    /// - Returns: how many records the list has, and its first page.
    private func write(
        _ path: String, _ kind: BackupFile.Kind, of list: String,
        appendix: (JSONValue) async throws -> [JSONValue] = { _ in [] }
    ) async throws -> (count: Int, first: JSONValue) {
        let first = try await page(of: list, after: nil)
        var page = first
        let header = try header(of: first)
        if kind == .keys { try expectKeys(path, of: header.cluster) }
        var file = try BackupFile.Writer(path, kind, header: header, identity: identity)
        var gaps = BackupGaps()
        // Below that format, a node may be of a release without the parameter.
        let skips = kind == .records && header.format >= FormatVersion.v25.rawValue
        do {
            while true {
                gaps.ids.formUnion((page["unreadable"]?.list ?? []).map(\.shown))
                for item in page["items"]?.list ?? [] { try file.write(item) }
                guard let cursor = page["nextCursor"]?.shown else { break }
                page = try await self.page(of: list, after: cursor, skipsUnreadable: skips)
                guard BackupHeader(fields: page)?.format == header.format else {
                    throw CommandFailure(.failed, "The version floor rose during the backup. Run the command again.")
                }
            }
            let count = file.count
            for record in try await appendix(first) { try file.write(record) }
            // In this order, a crash cannot leave a backup with gaps that looks whole.
            if !gaps.ids.isEmpty { try gaps.write(beside: path) }
            try file.finish()
            if gaps.ids.isEmpty { try gaps.write(beside: path) }
            return (count, first)
        } catch {
            file.discard()
            throw CommandFailure(error, doing: "\(path) was not written")
        }
    }

    /// Refuses to overwrite another cluster's keys: its backups are useless without them, and a lost cluster cannot
    /// supply them again.
    private func expectKeys(_ path: String, of cluster: String) throws {
        guard let known = try BackupFile.cluster(of: path, .keys, identity: identity), known != cluster else { return }
        throw CommandFailure(
            .failed,
            "\(path) has the keys of another cluster, or of this one before it or its key store was lost, and stays as it is. "
                + "Restore with it what is missing, then name a new file.")
    }

    func header() async throws -> BackupHeader { try header(of: await page(of: "backups", after: nil)) }

    private func header(of page: JSONValue) throws -> BackupHeader {
        guard let header = BackupHeader(fields: page) else {
            throw CommandFailure(.failed, "The response is not a page of a backup. Is --server an address of Tandem?")
        }
        return header
    }

    /// Rewrites the file of keys, and notifies the erasures that wait for it. Returns the number of its holders.
    func writeAndConfirmKeys(_ path: String) async throws -> Int {
        let written = try await writeKeys(path)
        if let obstacle = written.obstacle {
            Console.complain("Warning: \(obstacle)")
        } else {
            try await BackupResult.confirmKeys(upTo: written.lastErasure, with: client)
        }
        return written.holders
    }

    /// - Parameter backup: a file in the folder whose notes move into the key file. By default, `path`.
    func writeKeys(_ path: String, notesBeside backup: String? = nil) async throws -> WrittenKeys {
        // Without the lock, two concurrent runs could leave the older keys in the file.
        let lock = try PrivateFile.lockFolder(of: path)
        defer { try? lock.close() }
        var appendix = KeyFileAppendix()
        // The applications may have lost their database. A missing or damaged file is replaced all the same.
        _ = try? await BackupFile.read(path, .keys, identity: identity) { appendix.take($0) }
        // A damaged note must not stop the key file, which gets its content from the installation anyway.
        let notes = (try? appendix.takeNotes(beside: backup ?? path)) ?? []
        var obstacle: String?
        let (count, first) = try await write(path, .keys, of: "backups/keys") { page in
            obstacle = try await appendix.download(from: client, at: page["asOf"]?.shown)
            return appendix.records
        }
        for note in notes { unlink(note) }
        return WrittenKeys(
            holders: count, lastErasure: first["lastErasure"] ?? .null,
            obstacle: obstacle.map { "\(path) lacks the newest erased addresses, so erasures still wait for it: \($0)" }
        )
    }

    private func page(of list: String, after cursor: String?, skipsUnreadable: Bool = false) async throws -> JSONValue {
        let query =
            cursor.map { "?cursor=\(ApplyRun.escaped($0))\(skipsUnreadable ? "&skipUnreadable=true" : "")" } ?? ""
        let answer: APIResponse
        do {
            answer = try await client.send("GET", "/api/v1/cluster/\(list)\(query)", repeatedBy: ContinuousClock())
        } catch { throw CommandFailure(error, doing: "The backup could not be read") }
        guard answer.status == 200, let page = try? JSONValue(json: answer.body) else {
            throw CommandFailure(
                .failed, "The cluster does not give it: \(ApplyRun.reasons(answer).joined(separator: "; "))")
        }
        return page
    }
}
