import ArgumentParser
import Foundation

/// `tandemctl backup`.
struct Backup: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Back up and restore the cluster, the database and the files.",
        discussion: """
            FILE holds the cluster's configuration, customers and conversations, with personal data encrypted. \
            FILE.applications holds the applications' database and files. A separate key file opens all \
            backups and omits erased customers, so keep only the newest one. An erasure is done once it has been rewritten.
            """,
        subcommands: [
            BackupCreate.self, BackupKeys.self, BackupSchedule.self, BackupStatus.self, BackupForget.self,
            BackupVerify.self, BackupRestore.self, BackupReport.self, BackupRepair.self, BackupAccept.self,
        ])
}

/// `tandemctl backup create`.
struct BackupCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Write a backup, and the keys that open it.",
        discussion: "The cluster goes on working meanwhile. Each thing is as it was when it was read.")

    @Argument(help: "The file to write, in place of one that is there.", completion: .file()) var file: String
    @Option(help: "The file of keys for all backups, which is written anew.", completion: .file()) var keys: String
    @Flag(help: "Leave out the applications' database and files.") var clusterOnly = false
    @OptionGroup var encryption: WritingOptions
    @OptionGroup var options: ServerOptions

    func run() async throws {
        let writer = try BackupWriter(options, identity: encryption.identity)
        let time = Date()
        let written = try await writer.write(file, keys: keys, clusterOnly: clusterOnly)
        let holders = try await writer.writeAndConfirmKeys(keys)
        Console.say(
            "\(file) has \(written.records) records, and \(keys) the keys of \(holders) customers and anonymous conversations. "
                + "Keep them apart, and leave no other file of keys."
        )
        let gaps = try BackupGaps(beside: file).failure(for: file, at: time)
        if written.hasApplications {
            Console.say("\(file)\(ApplicationBackup.suffix) has the database and files.")
            // The backup is complete even if the server, such as an older release, does not record it.
            try? await BackupResult(name: BackupResult.manual, newest: (file, time), error: gaps).record(
                with: writer.client)
        } else if !clusterOnly {
            Console.complain("The server is a node. To include the database and files, use the applications' address.")
        }
        if let gaps { throw CommandFailure(.failed, gaps) }
    }
}

/// `tandemctl backup keys`.
struct BackupKeys: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "keys", abstract: "Write all keys anew, without those who were forgotten.",
        discussion: "Erasures are in the state awaitingBackup until then.")

    @Argument(help: "The file of keys for all backups.", completion: .file()) var file: String
    @OptionGroup var encryption: WritingOptions
    @OptionGroup var options: ServerOptions

    func run() async throws {
        let holders = try await BackupWriter(options, identity: encryption.identity).writeAndConfirmKeys(file)
        Console.say(
            "\(file) has the keys of \(holders) customers and anonymous conversations. No other file of keys should be left."
        )
    }
}
