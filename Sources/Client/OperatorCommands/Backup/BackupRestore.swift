import APIClient
import ArgumentParser
import Foundation
import JSONDocuments
import Primitives

/// `tandemctl backup restore`.
struct BackupRestore: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore", abstract: "Restore a backup to a new installation, or beside a living cluster.",
        discussion: """
            Data that the cluster already has stays, so an interrupted restore can be run again. Erased customers do not \
            come back. Messages, emails and callbacks that were waiting wait again; calls and chats are ended.
            """)

    @Argument(help: "The backup, or a folder for its newest one.", completion: .file()) var file: String
    @Option(help: "The newest file of keys.", completion: .file()) var keys: String
    @Flag(help: "Leave out the applications' database and files.") var clusterOnly = false
    @Flag(help: "Restore only the database and files, beside the cluster that was backed up.")
    var applicationsOnly = false
    @Flag(help: "Replace the applications' database even if it has data.") var replaceApplications = false
    @Flag(help: "Restore the database even if the cluster refuses records.") var skipRefused = false
    @OptionGroup var encryption: EncryptionOptions
    @OptionGroup var confirm: ConfirmOptions
    @OptionGroup var options: ServerOptions

    func validate() throws {
        if clusterOnly, applicationsOnly { throw ValidationError("Choose --cluster-only or --applications-only.") }
    }

    func run() async throws {
        let file = try BackupFolder.resolve(file)
        let identity = encryption.identity
        let backup = try await VerifiedBackup(file, keys: keys, identity: identity, clusterOnly: clusterOnly)
        if let gaps = try BackupGaps(beside: file).warning(for: file) { Console.complain("Warning: \(gaps)") }
        try await requireCluster(at: backup.format)
        let part = try ApplicationBackup(beside: file, identity: identity, options)
        let applications = backup.manifest.map { ApplicationRestore(backup: part, manifest: $0) }
        if applications == nil, !clusterOnly {
            guard !applicationsOnly else {
                throw CommandFailure(.failed, "There is no \(part.path); nothing was done.")
            }
            Console.complain("There is no \(part.path), so only the cluster is restored.")
        }
        let clusterSurvived = applications == nil ? false : try await isSameCluster(as: backup.header)
        let extent = applications == nil ? "" : ", the database and the files"
        let content = applicationsOnly ? "The database and the files" : "\(backup.records) records\(extent)"
        Console.complain("\(backup.appendix.digests.coverage) Repeat later ones after the restore.")
        try confirm.confirm("\(content) of \(file) are restored to \(options.servers.joined(separator: ", ")).")
        let hasDatabase = try await applications?.begin(
            replacing: replaceApplications, clusterSurvived: clusterSurvived,
            erasuresKnownAt: backup.appendix.digests.knownAt)
        let refused = applicationsOnly ? [] : try await restoreCluster(from: file, backup)
        for (record, reason) in refused.prefix(20) { Console.complain("\(record): \(reason)") }
        if hasDatabase == false {
            guard refused.isEmpty || skipRefused else {
                throw CommandFailure(
                    .failed,
                    "\(refused.count) records were refused, so the database was not restored. Remove the cause and run "
                        + "this again, or add --skip-refused to go on without the notes and files of refused conversations."
                )
            }
            try await applications?.restoreDatabase(repeating: backup.appendix)
        }
        try await applications?.restoreFiles()
        if applications != nil { try await BackupReport.show(options) }
        guard refused.isEmpty else {
            throw CommandFailure(.failed, "\(refused.count) records were refused, as above; nothing was done for them.")
        }
    }

    private func isSameCluster(as header: BackupHeader) async throws -> Bool {
        // The second part names the key store, which can be lost on its own.
        let live = try await BackupWriter(options, identity: nil).header()
        let isSame = live.cluster.prefix { $0 != "-" } == header.cluster.prefix { $0 != "-" }
        guard isSame || !applicationsOnly else {
            throw CommandFailure(
                .failed,
                "The backup is of another cluster, so the data of its conversations would be dropped. Restore without "
                    + "--applications-only; nothing was done.")
        }
        if isSame, !applicationsOnly {
            Console.complain(
                "Warning: this is the cluster that was backed up. Queues and other documents that were deleted since "
                    + "come back, unless you use --applications-only.")
        }
        return isSame
    }

    /// Returns the records that the cluster refused.
    private func restoreCluster(
        from file: String, _ backup: VerifiedBackup
    ) async throws -> [(record: String, reason: String)] {
        var run = RestoreRun(keys: backup.keys, client: try options.client())
        for record in backup.documents { try await run.take(record) }
        try await run.finish(RestoreRun.kinds[0])
        for kind in RestoreRun.kinds.dropFirst() {
            try await BackupFile.read(file, .records, identity: encryption.identity) { record in
                if record["kind"]?.shown == kind { try await run.take(record) }
            }
            try await run.finish(kind)
        }
        let tally = run.tally
        for record in backup.appendix.redactions.restoredRecords { try await run.take(record) }
        try await run.finish("redaction")
        Console.say(
            "\(tally.restored) records are restored, \(tally.known) were there already, and \(tally.forgotten) belong to customers "
                + "who were forgotten.")
        return run.refused
    }

    private func requireCluster(at format: UInt32) async throws {
        let current = FormatVersion.number(ofFloor: try await FloorStatus.read(options).floor)
        guard current < format else { return }
        throw CommandFailure(
            .failed,
            "\(file) needs format \(format), and the cluster uses format \(current). Upgrade the cluster and raise its "
                + "version floor first (tandemctl version-floor show); nothing was done.")
    }
}

/// Sends the records of a backup kind by kind, so that each record's dependencies exist before it.
struct RestoreRun {
    /// The kinds, in the order in which they are sent.
    static let kinds = [
        "document", "ruleData", "customer", "journey", "conversation", "transcript", "workItem", "workItemHistory",
        "audit", "gap",
    ]
    private static let lines = 500
    /// The size of one request. A single record may exceed it.
    private static let bytes = 256 << 10

    struct Tally {
        var restored = 0
        var known = 0
        var forgotten = 0
    }

    private(set) var tally = Tally()
    /// The refused records, with the reasons.
    private(set) var refused: [(record: String, reason: String)] = []
    private let keys: [String: JSONValue]
    private let client: APIClient
    private var batch: [(record: JSONValue, line: [UInt8])] = []
    private var size = 0
    /// Part of each request's idempotency key, so that it can be retried.
    private let id = UUID().uuidString
    private var requests = 0
    /// The number of records that the cluster could not process yet.
    private var left = 0
    /// Documents that refer to others which may come later.
    private var early: [JSONValue] = []

    init(keys: [String: JSONValue], client: APIClient) {
        self.keys = keys
        self.client = client
    }

    /// Returns the entity whose keys a line of either file holds or needs.
    static func holder(of line: JSONValue) -> String? {
        for kind in ["customer", "conversation"] {
            if let id = line[kind]?.shown { return "\(kind) \(id)" }
        }
        return nil
    }

    mutating func take(_ record: JSONValue) async throws {
        guard var fields = record.dictionary else { return }
        if let holder = Self.holder(of: record) {
            guard let keys = keys[holder] else { return tally.forgotten += 1 }
            fields["keys"] = keys
        }
        let line = try JSONValue.object(fields).json()
        if batch.count == Self.lines || size + line.count > Self.bytes { try await send() }
        batch.append((.object(fields), line))
        size += line.count
    }

    /// Finishes sending the records of one kind.
    /// - Throws: a ``CommandFailure`` if some are still pending, because records of the next kind would not find them.
    mutating func finish(_ kind: String) async throws {
        try await send()
        // Retry as long as some succeed, since the others may refer to those.
        while kind == Self.kinds[0], !early.isEmpty {
            let (left, complaints) = (early, refused)
            early = []
            refused = []
            for record in left { try await take(record) }
            try await send()
            if early.count == left.count {
                early = []
                refused = complaints
            }
        }
        guard left == 0 else {
            throw CommandFailure(
                .failed,
                "The cluster could not restore \(left) records now. Look with tandemctl status, then run this again.")
        }
    }

    private mutating func send() async throws {
        let records = batch
        batch = []
        size = 0
        guard !records.isEmpty else { return }
        requests += 1
        let body = Array(records.map(\.line).joined(separator: [UInt8(ascii: "\n")]))
        var results = try await send(body, of: records.count)
        for _ in 1..<ApplyRun.attempts where results.contains(where: { $0["status"]?.number ?? 0 >= 500 }) {
            try await Task.sleep(for: .seconds(1))
            results = try await send(body, of: records.count)
        }
        // A record without a result has an unknown outcome.
        left += max(0, records.count - results.count)
        for (record, result) in zip(records, results) { note(result, of: record.record) }
    }

    private func send(_ body: [UInt8], of count: Int) async throws -> [JSONValue] {
        let answer: APIResponse
        do {
            answer = try await client.send(
                "POST", "/api/v1/cluster/backups", body: body,
                headers: [("Content-Type", "application/x-ndjson"), ("Idempotency-Key", "\(id)-\(requests)")],
                repeatedBy: ContinuousClock())
        } catch { throw CommandFailure(error, doing: "The backup was not restored as a whole") }
        // One oversized record must not stop all the others.
        if answer.status == 413, count == 1 {
            return [.object(["status": .number(413), "detail": .text("too large")])]
        }
        guard answer.status == 200 else {
            throw CommandFailure(
                .failed,
                "The backup was not restored as a whole: \(ApplyRun.reasons(answer).joined(separator: "; ")) "
                    + "Run this again to go on.")
        }
        return answer.body.split(separator: UInt8(ascii: "\n")).compactMap { try? JSONValue(json: Array($0)) }
    }

    private mutating func note(_ result: JSONValue, of record: JSONValue) {
        switch result["status"]?.number {
        case 200: tally.known += 1
        case 201: tally.restored += 1
        case 410: tally.forgotten += 1
        case .some(500...): left += 1
        default:
            let errors = (result["errors"]?.list ?? []).compactMap { $0["detail"]?.shown }
            let reason = errors.isEmpty ? result["detail"]?.shown ?? "no reason" : errors.joined(separator: "; ")
            refused.append(("\(record["kind"]?.shown ?? "") \(record["id"]?.shown ?? "")", reason))
            if record["kind"]?.shown == Self.kinds[0] { early.append(record) }
        }
    }
}
