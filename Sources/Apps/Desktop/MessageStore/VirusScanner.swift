import AppCore
import NIOCore
import NIOPosix

/// A client of ClamAV's daemon, which the operator configures as `virusScanner`.
package struct VirusScanner: Sendable {
    /// The scanner gave no verdict. The file must wait.
    package struct Unavailable: Error, CustomStringConvertible {
        package let description: String
    }

    private typealias Socket = NIOAsyncChannel<ByteBuffer, ByteBuffer>

    private static let chunkSize = 256 << 10
    private static let replyLimit = 1_024

    private let settings: Settings.VirusScanner

    /// Returns nil if none is configured.
    package init?(_ services: Services) {
        guard let settings = services.settings.virusScanner else { return nil }
        self.settings = settings
    }

    /// Refuses an upload with 422 unless it is clean, and with 503 while it cannot be scanned.
    package static func admit(_ content: [UInt8], _ services: Services) async throws {
        do {
            guard let objection = try await VirusScanner(services)?.scan(content).objection else { return }
            throw Problem(422, "file-refused", "The file is refused", "The file \(objection). It was not stored.")
        } catch let failure as Unavailable {
            services.failures.report("a file cannot be scanned", failure)
            throw Problem.unavailable("Files cannot be checked for viruses at the moment. Try again later.")
        }
    }

    /// - Throws: ``Unavailable``.
    package func scan(_ content: [UInt8]) async throws -> ScanVerdict {
        let reply = try await send(content)
        guard let verdict = ScanVerdict(reply: reply) else { throw Unavailable(description: "clamd replied: \(reply)") }
        return verdict
    }

    var healthCheck: HealthCheck {
        var check = HealthCheck(
            "virus-scanner", "Virus scanner", group: .messages, scope: .instance,
            advice: "Start clamd, or correct virusScanner. Uploads are refused and customers' files wait until then."
        ) {
            guard try await scan(Array("health check".utf8)) == .clean else {
                return [HealthReading(.critical, "A harmless file was refused.")]
            }
            return [HealthReading(.ok, "A file was scanned.")]
        }
        check.failure = "No file can be scanned"
        return check
    }

    private func send(_ content: [UInt8]) async throws -> String {
        let reply: String?
        do {
            reply = try await withTimeLimit(.seconds(settings.timeoutSeconds)) {
                try await connect().executeThenClose { inbound, outbound in
                    // clamd replies and closes early if the stream is too long, so a failed write is no error.
                    try? await Self.write(content, to: outbound)
                    var bytes: [UInt8] = []
                    for try await buffer in inbound {
                        bytes += buffer.readableBytesView
                        if bytes.contains(0) || bytes.count > Self.replyLimit { break }
                    }
                    guard let end = bytes.firstIndex(of: 0) else { throw ChannelError.eof }
                    return String(decoding: bytes[..<end], as: UTF8.self)
                }
            }
        } catch  where !Task.isCancelled {
            throw Unavailable(description: "clamd at \(address) is not available: \(error)")
        }
        guard let reply else {
            throw Unavailable(description: "clamd at \(address) did not reply within \(settings.timeoutSeconds) s")
        }
        return reply
    }

    private var address: String { settings.socket ?? "\(settings.host ?? ""):\(settings.port)" }

    /// Each chunk has its length in front, and an empty one ends the stream (`man clamd`).
    private static func write(
        _ content: [UInt8], to outbound: NIOAsyncChannelOutboundWriter<ByteBuffer>
    ) async throws {
        try await outbound.write(ByteBuffer(string: "zINSTREAM\0"))
        for start in stride(from: 0, to: content.count, by: chunkSize) {
            let chunk = content[start...].prefix(chunkSize)
            var buffer = ByteBuffer(integer: UInt32(chunk.count))
            buffer.writeBytes(chunk)
            try await outbound.write(buffer)
        }
        try await outbound.write(ByteBuffer(integer: UInt32(0)))
    }

    private func connect() async throws -> Socket {
        let bootstrap = ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .connectTimeout(.seconds(Int64(settings.timeoutSeconds)))
        @Sendable func wrap(_ channel: any Channel) -> EventLoopFuture<Socket> {
            channel.eventLoop.makeCompletedFuture { try Socket(wrappingChannelSynchronously: channel) }
        }
        if let path = settings.socket {
            return try await bootstrap.connect(unixDomainSocketPath: path, channelInitializer: wrap)
        }
        return try await bootstrap.connect(host: settings.host ?? "", port: settings.port, channelInitializer: wrap)
    }
}
