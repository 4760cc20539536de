import AppCore
import Channels
import Cryptography
import Foundation
import NIOCore
import NIOPosix
import ServerRuntime

/// The instance's SMTP and LMTP ports.
struct MailListeners: Sendable {
    private var channels: [any Channel] = []
    private var certificate: HTTPSCertificate?
    private let scheduler: Scheduler

    /// Binds the ports, so that the instance does not start if one is taken.
    init(_ spool: MailSpool, _ services: Services) async throws {
        let settings = services.settings.mail
        scheduler = services.scheduler
        if let file = settings.certificate, let key = settings.key {
            certificate = try HTTPSCertificate(
                section: "mail", certificate: file, key: key, minimum: .tls12, logger: services.failures.logger)
        }
        for case let (name, listener?) in [("smtp", settings.smtp), ("lmtp", settings.lmtp)] {
            let options = SMTPSession.Options(
                hostname: settings.hostname ?? URL(string: services.settings.baseURL)?.host() ?? "localhost",
                sizeLimit: settings.maximumMegabytes << 20, isLMTP: name == "lmtp", offersTLS: certificate != nil)
            let host = listener.host.filter { $0 != "[" && $0 != "]" }
            do {
                channels.append(try await bootstrap(options, spool).bind(host: host, port: listener.port).get())
            } catch {
                throw StartupError("mail.\(name): \(listener.host):\(listener.port) cannot be used: \(error)")
            }
        }
    }

    /// Returns the result of a connection test for a mailbox without IMAP.
    static func describe(_ settings: Settings.Mail) throws -> String {
        let ports = [settings.smtp.map { "SMTP on port \($0.port)" }, settings.lmtp.map { "LMTP on port \($0.port)" }]
        guard let list = ports.compactMap(\.self).joined(separator: " and ").nonBlank else {
            throw ChannelFailure.rejected(
                """
                This instance does not listen for mail. Add an IMAP server, or ask the operator to set mail.smtp or \
                mail.lmtp.
                """
            )
        }
        return "Tandem receives by \(list)."
    }

    /// Follows renewals of the certificate until it is cancelled, and then closes the ports.
    @Sendable func run() async {
        guard !channels.isEmpty else { return }
        await scheduler.loop("mail certificate", every: .seconds(1)).run { certificate?.files.reload(isForced: false) }
        for channel in channels { try? await channel.close() }
    }

    private func bootstrap(_ options: SMTPSession.Options, _ spool: MailSpool) -> ServerBootstrap {
        ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .childChannelOption(.allowRemoteHalfClosure, value: true)
            .childChannelInitializer { [certificate] channel in
                channel.eventLoop.makeCompletedFuture {
                    let client = channel.remoteAddress?.ipAddress ?? ""
                    try channel.pipeline.syncOperations.addHandlers(
                        IdleStateHandler(readTimeout: SMTPHandler.idleLimit),
                        SMTPHandler(options, client: client, spool: spool, tls: certificate))
                }
            }
    }
}
