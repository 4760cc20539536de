public import ArgumentParser

/// The command line for operators of a cluster.
public struct Tandemctl: AsyncParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "tandemctl",
        abstract: "Look at and change a Tandem cluster.",
        discussion: """
            Talks to the HTTP API of any node; certs and log work on files alone, and dev runs Tandem on this machine.

            Exit codes: 0 done; 1 refused or failed; 2 wrong usage; 3 no node could be reached; \
            4 timed out while the operation may go on.
            """,
        version: "tandemctl \(Version.number)",
        subcommands: [
            Get.self, Export.self, Delete.self, Import.self, Kinds.self, Context.self,
            Status.self, Watch.self, Doctor.self, Cluster.self, Shards.self, NodeCommands.self, Operations.self,
            JoinTokens.self, VersionFloor.self, Apply.self, Audit.self, Conversation.self, Journey.self, Backup.self,
            WorkItems.self, WhatIf.self, Certificates.self, Log.self, Init.self, Dev.self, Version.self,
        ])

    public init() {}

    /// Runs the command that the arguments name. Then exits with its ``ExitStatus``.
    public static func main() async {
        do {
            var command = try parseAsRoot(ServerOptions.movedAfterCommand(Array(CommandLine.arguments.dropFirst())))
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
            ExitStatus.done.exit()
        } catch let failure as CommandFailure {
            Console.complain(failure.text)
            failure.code.exit()
        } catch {
            let code = exitCode(for: error)
            if code.isSuccess { exit(withError: error) }  // --help and the like, on standard output
            Console.complain(fullMessage(for: error))
            let status: ExitStatus = code == .validationFailure ? .usage : .failed
            status.exit()
        }
    }
}
