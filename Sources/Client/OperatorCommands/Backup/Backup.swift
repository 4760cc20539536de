import APIClient
import ArgumentParser
import Foundation
import JSONDocuments

/// `tandemctl backup`.
struct Backup: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Back up and restore the cluster, the database and the files.",
        discussion: """
            FILE holds the cluster's configuration, customers and conversations, with personal data encrypted. \
            FILE.applications holds the applications' database and files, unencrypted. A separate key file opens all \
            backups and omits erased customers, so keep only the newest one. An erasure is done once it has been rewritten.
            """,
        subcommands: [BackupCreate.self, BackupKeys.self, BackupRestore.self])

    /// Writes all pages of a list into a file.
    /// - Parameter appendix: returns further records, after the last page was read.
    /// - Returns: how many records the list has, and its first page.
    static func write(
        _ path: String, _ kind: BackupFile.Kind, of list: String, from client: APIClient,
        appendix: () async throws -> [JSONValue] = { [] }
    ) async throws -> (count: Int, first: JSONValue) {
        let first = try await page(of: list, after: nil, from: client)
        var page = first
        let header = try header(of: first)
        if kind == .keys { try expectKeys(path, of: header.cluster) }
        var file = try BackupFile.Writer(path, kind, header: header)
        do {
            while true {
                for item in page["items"]?.list ?? [] { try file.write(item) }
                guard let cursor = page["nextCursor"]?.shown else { break }
                page = try await self.page(of: list, after: cursor, from: client)
                guard BackupHeader(fields: page)?.format == header.format else {
                    throw CommandFailure(.failed, "The version floor rose during the backup. Run the command again.")
                }
            }
            let count = file.count
            for record in try await appendix() { try file.write(record) }
            try file.finish()
            return (count, first)
        } catch {
            file.discard()
            throw CommandFailure(error, doing: "\(path) was not written")
        }
    }

    /// Refuses to overwrite another cluster's keys: its backups are useless without them, and a lost cluster cannot
    /// supply them again.
    private static func expectKeys(_ path: String, of cluster: String) throws {
        guard let known = try BackupFile.cluster(of: path, .keys), known != cluster else { return }
        throw CommandFailure(
            .failed,
            "\(path) has the keys of another cluster, or of this one before it or its key store was lost, and stays as it is. "
                + "Restore with it what is missing, then name a new file.")
    }

    /// Checks the key file before a backup is read, because that read creates keys for customers who have none.
    static func expectKeys(_ path: String, from client: APIClient) async throws -> BackupHeader {
        let header = try header(of: await page(of: "backups", after: nil, from: client))
        try expectKeys(path, of: header.cluster)
        return header
    }

    private static func header(of page: JSONValue) throws -> BackupHeader {
        guard let header = BackupHeader(fields: page) else {
            throw CommandFailure(.failed, "The response is not a page of a backup. Is --server an address of Tandem?")
        }
        return header
    }

    /// Rewrites the file of keys, and notifies the erasures that wait for it.
    /// - Returns: the number of customers and conversations whose keys it has.
    static func writeKeys(_ path: String, _ options: ServerOptions) async throws -> Int {
        // Without the lock, two concurrent runs could leave the older keys in the file.
        let lock = try PrivateFile.lockFolder(of: path)
        defer { try? lock.close() }
        let client = try options.client()
        var digests = ErasureDigests()
        // The applications may have lost their database. A missing or damaged file is replaced all the same.
        _ = try? await BackupFile.read(path, .keys) { digests.take($0) }
        var obstacle: String?
        let (count, first) = try await write(path, .keys, of: "backups/keys", from: client) {
            obstacle = try await digests.download(from: client)
            return digests.records
        }
        if let obstacle {
            Console.complain(
                "Warning: \(path) lacks the newest erased addresses, so erasures still wait for it: \(obstacle)")
            return count
        }
        _ = try await ClusterRequest(options: options, failure: "\(path) is written, but erasures still wait for it")
            .send("POST", "/backups/keys/written", .object(["lastErasure": first["lastErasure"] ?? .null]))
        return count
    }

    private static func page(of list: String, after cursor: String?, from client: APIClient) async throws -> JSONValue {
        let query = cursor.map { "?cursor=\(ApplyRun.escaped($0))" } ?? ""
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

/// `tandemctl backup create`.
struct BackupCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Write a backup, and the keys that open it.",
        discussion: "The cluster goes on working meanwhile. Each thing is as it was when it was read.")

    @Argument(help: "The file to write, in place of one that is there.", completion: .file()) var file: String
    @Option(help: "The file of keys for all backups, which is written anew.", completion: .file()) var keys: String
    @Flag(help: "Leave out the applications' database and files.") var clusterOnly = false
    @OptionGroup var options: ServerOptions

    func run() async throws {
        let client = try options.client()
        let header = try await Backup.expectKeys(keys, from: client)
        // The applications come first, so that the cluster's part has every conversation that their rows refer to.
        let applications = try ApplicationBackup(beside: file, options)
        let draft = clusterOnly ? nil : try await applications.write(header: header)
        defer { draft?.discard() }
        guard draft != nil || !FileManager.default.fileExists(atPath: applications.path) else {
            throw CommandFailure(
                .failed,
                "This backup covers only the cluster, and would be restored with the older \(applications.path). "
                    + "Choose another name or delete that file; nothing was written.")
        }
        let records = try await Backup.write(file, .records, of: "backups", from: client).count
        try draft?.finish()
        // The keys come last, so that they cover everything in the backup.
        let holders = try await Backup.writeKeys(keys, options)
        Console.say(
            "\(file) has \(records) records, and \(keys) the keys of \(holders) customers and anonymous conversations. "
                + "Keep them apart, and leave no other file of keys."
        )
        if draft != nil {
            Console.say("\(applications.path) has the database and files. It is not encrypted.")
        } else if !clusterOnly {
            Console.complain("The server is a node. To include the database and files, use the applications' address.")
        }
    }
}

/// `tandemctl backup keys`.
struct BackupKeys: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "keys", abstract: "Write all keys anew, without those who were forgotten.",
        discussion: "Erasures are in the state awaitingBackup until then.")

    @Argument(help: "The file of keys for all backups.", completion: .file()) var file: String
    @OptionGroup var options: ServerOptions

    func run() async throws {
        let holders = try await Backup.writeKeys(file, options)
        Console.say(
            "\(file) has the keys of \(holders) customers and anonymous conversations. No other file of keys should be left."
        )
    }
}
