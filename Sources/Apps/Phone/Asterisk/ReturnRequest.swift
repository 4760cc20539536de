import AppCore
import Cryptography
import Foundation
import NIOCore
import NIOPosix
import Synchronization

/// A request of Asterisk, which the applications deliver over a TLS connection of their own; see ``ReturnPaths``.
package struct ReturnRequest: Sendable {
    package struct Failure: Error, CustomStringConvertible {
        package let description: String
    }

    private typealias Socket = NIOAsyncChannel<ByteBuffer, ByteBuffer>

    private static let timeLimit = Duration.seconds(8)
    private static let responseLimit = 65_536
    /// Loading the authorities takes longer than a handshake.
    private static let cached = Mutex<(stamp: String, context: TLSContext)?>(nil)

    let callID: String
    let sequence: String
    let bytes: ByteBuffer
    let destination: SocketAddress
    package let trunk: String
    let certifiedName: String

    /// Returns the final response. Nothing is sent unless the server's certificate is trusted and has the name.
    package func send(as folder: AsteriskFolder) async throws -> SIPPacket {
        let security = try Self.context(of: folder)
        let response = try await withTimeLimit(Self.timeLimit) {
            try await connect(from: folder.settings.sip.host, security).executeThenClose { inbound, outbound in
                // With `alias`, the peer would send its own requests over this short-lived connection.
                let text = String(buffer: bytes).replacing(";alias\r\n", with: "\r\n", maxReplacements: 1)
                try await outbound.write(ByteBuffer(string: text))
                return try await finalResponse(in: inbound)
            }
        }
        guard let response else { throw Failure(description: "The server has not responded in time.") }
        guard ![401, 407].contains(response.status) else {
            throw Failure(description: "The server asks for a password within the call.")
        }
        return SIPPacket(
            message: response, isSent: false, peerAddress: destination.ipAddress ?? "", peerPort: destination.port ?? 0)
    }

    /// Returns Asterisk's own settings for TLS, which change when its certificate is renewed.
    private static func context(of folder: AsteriskFolder) throws -> TLSContext {
        let stamp = folder.certificateStamp
        if let known = cached.withLock({ $0 }), known.stamp == stamp { return known.context }
        let sip = folder.settings.sip
        let own = sip.certificate.flatMap { file in sip.key.map { (certificateFile: file, keyFile: $0) } }
        let context = try TLSContext.client(authorityFile: folder.authorityFile, presenting: own)
        cached.withLock { $0 = (stamp, context) }
        return context
    }

    /// - Parameter host: Asterisk's address, by which the peer may know the centre.
    private func connect(from host: String, _ security: TLSContext) async throws -> Socket {
        var bootstrap = ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
        if let source = try? SocketAddress(ipAddress: host, port: 0), source.protocol == destination.protocol {
            bootstrap = bootstrap.bind(to: source)
        }
        return try await bootstrap.connect(to: destination) { channel in
            channel.eventLoop.makeCompletedFuture { () throws -> Socket in
                try channel.pipeline.syncOperations.addHandler(security.makeClientHandler(host: certifiedName))
                return try Socket(wrappingChannelSynchronously: channel)
            }
        }
    }

    private func finalResponse(in inbound: NIOAsyncChannelInboundStream<ByteBuffer>) async throws -> SIPMessage {
        var received = ByteBuffer()
        for try await piece in inbound {
            received.writeImmutableBuffer(piece)
            guard received.readableBytes <= Self.responseLimit else { break }
            let heads = String(buffer: received).components(separatedBy: "\r\n\r\n").dropLast()
            let response = heads.compactMap { SIPMessage($0.trimmingCharacters(in: .newlines)) }
                .first { $0.status ?? 0 >= 200 && $0.callID == callID }
            if let response { return response }
        }
        throw Failure(description: "The server has sent no final response.")
    }
}
