import Accounts
import AgentScripts
import Alerts
import AppCore
import ArgumentParser
import Assist
import Asterisk
import Bots
import Campaigns
import Channels
import CoBrowse
import Colleagues
import Dialer
import MessageCampaigns
import CustomerSearch
import Mail
import SMS
import Messengers
import Social
import SocialNetworks
import MetaChannels
import Dashboards
import DataActions
import Desktop
import Engagement
import ExternalRouting
import FlowRuns
import Flows
import Foundation
import JourneyAnalysis
import Knowledge
import LanguageModels
import Logging
import MessageStore
import Payments
import Coaching
import PhoneSystems
import Quality
import Recordings
import ReportExports
import Reporting
import ServiceLifecycle
import Supervision
import TeamChat
import PhoneSetup
import Calls
import WebChat
import Webhooks
import WhatIf
import WorkCapture
import Workforce
import WorkTriggers

@main
struct TandemApps: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tandem-apps",
        abstract: "Serve Tandem's web app, widget and API in front of a cluster.",
        discussion:
            "Runs until SIGTERM or SIGINT; SIGHUP reloads the certificate and key set. "
            + "Exits with 1 if it cannot start.",
        subcommands: [MailCommand.self, IntentsCommand.self, PacingCommand.self, ForecastCommand.self]
    )

    /// Every feature, in the order of their migrations.
    private static let features: [any Feature.Type] = [
        Accounts.self, Alerts.self, DataActions.self, LanguageModels.self, Knowledge.self, Bots.self, Payments.self,
        Flows.self, FlowRuns.self, WorkTriggers.self,
        MessageStore.self, Desktop.self, WebChat.self, Webhooks.self, Supervision.self,
        CustomerSearch.self, JourneyAnalysis.self, ExternalRouting.self, WorkCapture.self,
        Reporting.self, Dashboards.self, ReportExports.self, WhatIf.self, AgentScripts.self, Assist.self,
        Mail.self, SMS.self, Messengers.self, Social.self, ContactLists.self, Dialer.self, Channels.self,
        MailReplies.self, SocialNetworks.self,
        MetaChannels.self, PhoneSetup.self, Recordings.self, Calls.self, MessageCampaigns.self, Campaigns.self,
        Quality.self, Workforce.self, Coaching.self, CoBrowse.self, Engagement.self, PhoneSystems.self,
        Colleagues.self, TeamChat.self,
    ]
    /// Requests in progress get this long to finish after a signal.
    private static let shutdownLimit = Duration.seconds(5)

    @Option(name: .long, help: ArgumentHelp("The configuration, in YAML.", valueName: "file"))
    var config: String?

    @Flag(name: .long, help: "Only check the configuration file.")
    var check = false

    @Flag(name: .long, help: "Only write Asterisk's configuration into voice.directory.")
    var configureVoice = false

    @Flag(name: .long, help: "Follow the nodes' test clock and serve POST /cluster/test-clock. For tests only.")
    var testClock = false

    func run() async throws {
        guard let config else { throw ValidationError("Missing expected argument '--config <file>'") }
        do {
            let settings = try SettingsFile.read(config)
            LoggingSystem.bootstrap { StreamLogHandler.standardError(label: $0) }
            var logger = Logger(label: "tandem-apps")
            logger.logLevel = Logger.Level(rawValue: settings.log.level) ?? .info
            let instance = try AppInstance(settings, features: Self.features, hasTestClock: testClock, logger: logger)
            guard !check else { return print("\(config) is valid") }
            if configureVoice {
                guard let folder = settings.voice.map(AsteriskFolder.init) else {
                    throw StartupError("\(config) has no voice section.")
                }
                try folder.prepare()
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
