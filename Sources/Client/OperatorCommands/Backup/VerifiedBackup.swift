import ArgumentParser
import Foundation
import JSONDocuments
import Primitives

/// A backup whose files were read to their ends, and belong together.
struct VerifiedBackup {
    let header: BackupHeader
    /// The newest format of its files.
    let format: UInt32
    let records: Int
    /// The last version of each. A document that changed during the backup is in the file more than once.
    let documents: [JSONValue]
    /// By ``RestoreRun/holder(of:)``.
    let keys: [String: JSONValue]
    let appendix: KeyFileAppendix
    /// Nil without the applications' part.
    let manifest: JSONValue?

    init(_ file: String, keys keyFile: String, identity: String?, clusterOnly: Bool = false) async throws {
        var keys: [String: JSONValue] = [:]
        var appendix = KeyFileAppendix()
        // Before the key file, which has every note that a concurrent run deletes.
        for path in [file, keyFile] { try appendix.takeNotes(beside: path) }
        let keysHeader = try await BackupFile.read(keyFile, .keys, identity: identity) { record in
            if let holder = RestoreRun.holder(of: record) { keys[holder] = record["keys"] }
            appendix.take(record)
        }
        var records = 0
        var documents: [String: (position: Int, record: JSONValue)] = [:]
        header = try await BackupFile.read(file, .records, identity: identity) { record in
            records += 1
            if record["kind"]?.shown == RestoreRun.kinds[0] { documents[record["id"]?.shown ?? ""] = (records, record) }
        }
        guard header.cluster == keysHeader.cluster else {
            throw CommandFailure(
                .failed, "\(keyFile) has no keys for \(file), which is of another cluster; nothing was done.")
        }
        var manifest: JSONValue?
        let part = file + ApplicationBackup.suffix
        if !clusterOnly, FileManager.default.fileExists(atPath: part) {
            let found = try await BackupFile.read(part, .applications, identity: identity) {
                manifest = manifest ?? $0["manifest"]
            }
            guard found.cluster == header.cluster, manifest != nil else {
                throw CommandFailure(.failed, "\(part) belongs to a backup of another cluster; nothing was done.")
            }
        }
        let ofRedactions = appendix.redactions.records.isEmpty ? 0 : FormatVersion.v25.rawValue
        format = max(header.format, keysHeader.format, ofRedactions)
        self.records = records
        self.documents = documents.values.sorted { $0.position < $1.position }.map(\.record)
        self.keys = keys
        self.appendix = appendix
        self.manifest = manifest
    }
}

/// `tandemctl backup verify`.
struct BackupVerify: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify", abstract: "Check that a backup decrypts, is complete and fits its keys.",
        discussion: "It needs no server.")

    @Argument(help: "The backup, or a folder for its newest one.", completion: .file()) var file: String
    @Option(help: "The newest file of keys.", completion: .file()) var keys: String
    @OptionGroup var encryption: EncryptionOptions

    func run() async throws {
        let file = try BackupFolder.resolve(file)
        let backup = try await VerifiedBackup(file, keys: keys, identity: encryption.identity)
        if let gaps = try BackupGaps(beside: file).warning(for: file) { throw CommandFailure(.failed, gaps) }
        let rest = backup.manifest?["time"].map { "and the database and files as of \($0.shown)" }
        Console.say("\(file) is complete: \(backup.records) records, \(rest ?? "but no database or files").")
        Console.say(backup.appendix.digests.coverage)
    }
}
