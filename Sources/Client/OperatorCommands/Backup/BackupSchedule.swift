import APIClient
import ArgumentParser
import Cryptography
import Foundation
import JSONDocuments
import Primitives

/// `tandemctl backup run`.
struct BackupSchedule: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "run", abstract: "Keep a folder of encrypted backups up to date. Run it every hour.",
        discussion: """
            It rewrites the key file, takes and verifies a backup if one is due, deletes expired backups, and records \
            the result for the status page.
            """)
    private static let tokenLifetime: TimeInterval = 24 * 3_600

    @Argument(help: "The folder of the backups.", completion: .directory) var folder: String
    @Option(help: "The age identity that encrypts all files.", completion: .file()) var identity: String
    @Option(help: "The file of keys. By default keys.age in the folder.", completion: .file()) var keys: String?
    @Option(help: "Sign a token for each run with this key, such as tokens.key.", completion: .file())
    var signingKey: String?
    @Option(help: "This machine's name on the status page. By default the host name.") var name: String?
    @Option(help: "The time between backups.") var everyHours = 24
    @Option(help: "Delete older backups, except the newest one.") var keepDays = 14
    @Flag(help: "Take a backup even if none is due.") var now = false
    @OptionGroup var options: ServerOptions

    private var keyFile: String { keys ?? "\(folder)/keys.age" }

    func validate() throws {
        guard (1...8_760).contains(everyHours) else { throw ValidationError("--every-hours must be from 1 to 8760.") }
        guard (1...3_650).contains(keepDays) else { throw ValidationError("--keep-days must be from 1 to 3650.") }
        guard name != BackupResult.manual else { throw ValidationError("The name manual is reserved.") }
    }

    func run() async throws {
        var options = options
        options.signedToken = try signingKey.map(Self.token)
        let backups = try BackupWriter(options, identity: identity)
        let machine = name ?? String(ProcessInfo.processInfo.hostName.prefix { $0 != "." }).lowercased()
        var result = BackupResult(name: machine, everyHours: everyHours)
        do {
            guard let lock = try lockFolder() else { return Console.say("Another run is using \(folder).") }
            defer { try? lock.close() }
            try await update(&result, backups)
        } catch {
            let failure = CommandFailure(error, doing: "The backup failed")
            result.error = failure.text
            try? await result.record(with: backups.client)
            throw failure
        }
        try await result.record(with: backups.client)
    }

    private func update(_ result: inout BackupResult, _ backups: BackupWriter) async throws {
        let before = try BackupFolder(folder)
        result.newest = before.newest.map { ("\(folder)/\($0.name)", $0.time) }
        // First, so that erasures end even while backups fail.
        result.lastErasure = try await writeKeys(backups)
        if now || before.isDue(everyHours: everyHours) {
            try requireSpace(for: result.bytes ?? 0)
            let time = Date()
            let draft = "\(folder)/incomplete.age"
            let path = "\(folder)/\(BackupFolder.name(at: time))"
            defer { try? remove(draft) }
            let written = try await backups.write(draft, keys: keyFile, clusterOnly: false)
            guard written.hasApplications else {
                throw CommandFailure(.failed, "--server is a node. Scheduled backups need the applications' address.")
            }
            result.lastErasure = try await writeKeys(backups)
            _ = try await VerifiedBackup(draft, keys: keyFile, identity: identity)
            try keep(draft, as: path, written)
            result.newest = (path, time)
            Console.say("\(path) is written and verified.")
        } else {
            Console.say("\(keyFile) is up to date. No backup is due.")
        }
        let after = try BackupFolder(folder)
        let needed = try after.lastCopies { try BackupGaps(beside: "\(folder)/\($0.name)").ids }
        for entry in after.expired(keepDays: keepDays, everyHours: everyHours) where !needed.contains(entry) {
            try remove("\(folder)/\(entry.name)")
            Console.say("\(entry.name) has expired and is deleted.")
        }
        if let path = result.newest?.path, let gaps = try BackupGaps(beside: path).failure(for: path, at: Date()) {
            throw CommandFailure(.failed, gaps)
        }
    }

    /// A backup that lacks over a tenth of its files must not displace those that have them.
    private func keep(_ draft: String, as path: String, _ written: BackupWriter.WrittenBackup) throws {
        let fallback = "\(folder)/missing-files.age"
        let isWhole = written.files.missing * 10 <= written.files.expected
        try BackupGaps(beside: draft).write(beside: isWhole ? path : fallback)
        for suffix in [ApplicationBackup.suffix, ""] {
            try PrivateFile.move(draft + suffix, to: (isWhole ? path : fallback) + suffix)
        }
        guard isWhole else {
            throw CommandFailure(
                .failed,
                "The file store lacks \(written.files.missing) of \(written.files.expected) files. Check its mount or "
                    + "bucket. The rest is in \(fallback), and no older backup was deleted.")
        }
        try? remove(fallback)
    }

    private func writeKeys(_ backups: BackupWriter) async throws -> JSONValue {
        let written = try await backups.writeKeys(keyFile, notesBeside: "\(folder)/keys.age")
        if let obstacle = written.obstacle { throw CommandFailure(.failed, obstacle) }
        return written.lastErasure
    }

    /// Returns nil if another run holds the lock.
    private func lockFolder() throws -> FileHandle? {
        try? FileManager.default.createDirectory(
            atPath: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        let descriptor = open("\(folder)/.lock", O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else {
            throw CommandFailure(.failed, "cannot write to \(folder): \(String(cString: strerror(errno)))")
        }
        let lock = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        return flock(descriptor, LOCK_EX | LOCK_NB) == 0 ? lock : nil
    }

    /// The database and the node often share the disk, and must not run out of space because of a backup.
    private func requireSpace(for bytes: Int) throws {
        var disk = statvfs()
        guard statvfs(folder, &disk) == 0, disk.f_blocks > 0, disk.f_bavail * disk.f_frsize < 2 * bytes else { return }
        throw CommandFailure(
            .failed,
            "\(folder) has less free space than twice the last backup (\(bytes >> 20) MiB). Delete old backups, and "
                + "lower --keep-days.")
    }

    private func remove(_ backup: String) throws {
        for path in [backup + ApplicationBackup.suffix, backup, backup + BackupGaps.suffix]
        where unlink(path) != 0 && errno != ENOENT {
            throw CommandFailure(.failed, "cannot delete \(path): \(String(cString: strerror(errno)))")
        }
    }

    private static func token(signedWith file: String) throws -> String {
        let expires = Instant(microseconds: Int64((Date().timeIntervalSince1970 + tokenLifetime) * 1_000_000))
        do {
            return try TokenKey(file: file).sign(
                TokenClaims(subject: "backups", roles: ["admin"], divisions: [TokenPlan.allDivisions], expires: expires)
            )
        } catch {
            throw CommandFailure(.failed, "--signing-key \(file) cannot be used: \(error)")
        }
    }
}
