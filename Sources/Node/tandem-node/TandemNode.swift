import ArgumentParser
import Foundation
import Logging
import NodeAssembly
import NodeIO
import Primitives
import ServerRuntime

/// One node of a Tandem cluster.
@main
struct TandemNode: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tandem-node", abstract: "Runs one node of a Tandem cluster.",
        discussion: """
            Reads a YAML file (cluster-config/three-nodes/n1.yaml is a commented example), joins its peers over mutual TLS \
            and serves the HTTP API until SIGTERM or SIGINT. What was acknowledged is in the data directory and survives restarts.
            Certificates and key sets are reloaded when their files change, and on SIGHUP.
            Exit 0 after a graceful stop, 1 when it cannot run, 2 for wrong arguments or configuration.
            """, version: AssembledNode.version)

    @Option(name: .customLong("config"), help: "The node's configuration file (YAML).") var file: String
    @Option(help: "This machine's folder of backups. If it exists, each redaction is recorded there for restores.")
    var backups: String?
    @Flag(help: "Check the configuration and the files that it names, say what is wrong, and end.") var check = false
    @Flag(help: "For tests: let an administrator move the time forward. Needs tokens.developmentKey.")
    var testClock = false

    func run() async throws {
        defer { ExitHandlers.skip() }
        do { try await start() } catch let failure as Failure {
            FileHandle.standardError.write(Data("tandem-node: \(failure)\n".utf8))
            throw ExitCode(failure.code)
        }
    }

    private func start() async throws {
        CredentialWatcher.ignoreEarlyHangups()
        let configuration = try readConfiguration()
        let logger = makeLogger(configuration)
        let credentials = try Credentials(configuration, logger: logger)
        if testClock, configuration.tokens.developmentKey == nil {
            throw Failure(
                "--test-clock is refused with production credentials: \(file) has no tokens.developmentKey.\n"
                    + "The node did not start; nothing was changed.", code: 2)
        }
        if check {
            print("\(file): the configuration of node \(configuration.node) is fine")
            return
        }
        if !Allocator.returnFreedMemoryInBackground() {
            logger.notice("jemalloc has no background threads, so freed memory returns to the system late")
        }
        SchedulingPolicy.preferThroughput()
        try await AssembledNode(configuration, credentials, testClock: testClock, backups: backups, logger: logger)
            .run()
    }

    private func readConfiguration() throws -> NodeConfiguration {
        do { return try NodeConfiguration(file: file) } catch {
            throw Failure("\(file): \(error)\nThe node did not start; nothing was changed.", code: 2)
        }
    }

    private func makeLogger(_ configuration: NodeConfiguration) -> Logger {
        LoggingSystem.bootstrap { label in
            var handler = StreamLogHandler.standardError(label: label)
            handler.logLevel = Logger.Level(rawValue: configuration.logLevel.rawValue) ?? .info
            return handler
        }
        var logger = Logger(label: "tandem")
        logger[metadataKey: "tandem.node"] = "\(configuration.node)"
        return logger
    }
}
