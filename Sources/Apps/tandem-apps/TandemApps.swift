import Accounts
import AllFeatures
import AppCore
import ArgumentParser
import Asterisk
import Foundation
import Logging
import ServerRuntime
import ServiceLifecycle

@main
struct TandemApps: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tandem-apps",
        abstract: "Serve Tandem's web app, widget and API in front of a cluster.",
        discussion:
            "Runs until SIGTERM or SIGINT; SIGHUP reloads the certificate and key set. "
            + "Exits with 1 if it cannot start.",
        subcommands: [
            MailCommand.self, IntentsCommand.self, PacingCommand.self, ForecastCommand.self, PredictiveCommand.self,
            SentimentCommand.self, FileTaskCommand.self,
        ]
    )

    /// Requests in progress get this long to finish after a signal.
    private static let shutdownLimit = Duration.seconds(5)

    @Option(name: .long, help: ArgumentHelp("The configuration, in YAML.", valueName: "file"))
    var config: String?

    @Flag(name: .long, help: "Only check the configuration file.")
    var check = false

    @Flag(name: .long, help: "Only create or upgrade the database's tables. Every start does that too.")
    var migrate = false

    @Flag(name: .long, help: "Only write Asterisk's configuration into voice.directory.")
    var configureVoice = false

    @Flag(name: .long, help: "Only move the files of files.directory into the database. It is safe to repeat.")
    var moveFiles = false

    @Option(
        name: .long,
        help: ArgumentHelp("Only print a one-time link with which this user sets a password.", valueName: "username"))
    var recover: String?

    @Flag(name: .long, help: "With --recover: the link also clears the user's second factors.")
    var clearSecondFactor = false

    @Flag(name: .long, help: "Follow the nodes' test clock and serve POST /cluster/test-clock. For tests only.")
    var testClock = false

    func run() async throws {
        guard let config else { throw ValidationError("Missing expected argument '--config <file>'") }
        guard recover != nil || !clearSecondFactor else {
            throw ValidationError("--clear-second-factor needs '--recover <username>'")
        }
        defer { ExitHandlers.skip() }
        do {
            let settings = try SettingsFile.read(config)
            if let recover {
                return print(try await AccountRecovery.link(for: recover, clearsFactors: clearSecondFactor, settings))
            }
            LoggingSystem.bootstrap(
                { StreamLogHandler.standardError(label: $0, metadataProvider: $1) }, metadataProvider: Trace.logMetadata
            )
            var logger = Logger(label: "tandem-apps")
            logger.logLevel = Logger.Level(rawValue: settings.log.level) ?? .info
            let instance = try AppInstance(
                settings, features: AllFeatures.list, hasTestClock: testClock, logger: logger)
            guard !check else { return print("\(config) is valid") }
            if migrate {
                try await instance.migrate()
                return print("The database is up to date.")
            }
            guard !moveFiles else { return print(try await FileMove(settings, features: AllFeatures.list).run()) }
            if configureVoice {
                guard let folder = settings.voice.map(AsteriskFolder.init) else {
                    throw StartupError("\(config) has no voice section.")
                }
                try folder.prepare()
                if let proxy = ProxyFolder(folder) {
                    let options = "-DD -E --atexit=no -m 1024 -M 32"
                    print("Start Kamailio with: kamailio \(options) -f \(proxy.configurationFile)")
                }
                return print("Start Asterisk with: asterisk -f -C \(folder.path(.etc, "asterisk.conf"))")
            }
            var group = ServiceGroupConfiguration(
                // The default name, which is logged, would list all settings, including the database's password.
                services: [.init(service: instance, serviceName: "tandem-apps")],
                gracefulShutdownSignals: [.sigterm, .sigint], logger: logger)
            group.maximumGracefulShutdownDuration = Self.shutdownLimit
            try await ServiceGroup(configuration: group).run()
        } catch is CancellationError {
            return
        } catch {
            try FileHandle.standardError.write(contentsOf: Data("tandem-apps: \(error)\n".utf8))
            throw ExitCode.failure
        }
    }
}
