import Foundation
import NIOCore
import NIOPosix

/// Asterisk's copy of a SIP message, from a HEP version 3 datagram of its module `res_hep`.
///
/// ARI reports neither registrations nor SIP messages, and Asterisk's own log of them would write secrets to disk.
package struct SIPCapture: Sendable {
    private static let datagramLimit = 65_536
    /// Beyond this many unread copies, and those in the socket's buffer, copies are lost.
    private static let backlogLimit = 500

    let source: SocketAddress
    let destination: SocketAddress
    let payload: ByteBuffer

    /// Returns nil for anything but a whole HEP datagram with addresses and a payload.
    package init?(_ datagram: ByteBuffer) {
        var rest = datagram
        guard rest.readString(length: 4) == "HEP3", rest.readInteger(as: UInt16.self) != nil else { return nil }
        var chunks: [UInt16: ByteBuffer] = [:]
        while rest.readableBytes > 0 {
            guard let (vendor, type, length) = rest.readMultipleIntegers(as: (UInt16, UInt16, UInt16).self),
                length >= 6, let content = rest.readSlice(length: Int(length) - 6)
            else { return nil }
            if vendor == 0 { chunks[type] = content }
        }
        func address(ipv4: UInt16, ipv6: UInt16, port: UInt16) -> SocketAddress? {
            guard let host = chunks[ipv4] ?? chunks[ipv6], let port = chunks[port]?.peekInteger(as: UInt16.self) else {
                return nil
            }
            return try? SocketAddress(packedIPAddress: host, port: Int(port))
        }
        guard let source = address(ipv4: 3, ipv6: 5, port: 7), let destination = address(ipv4: 4, ipv6: 6, port: 8),
            let payload = chunks[15]
        else { return nil }
        self.source = source
        self.destination = destination
        self.payload = payload
    }

    /// Searches the message without parsing it.
    package func contains(_ text: String) -> Bool {
        payload.withUnsafeReadableBytes { Data($0).range(of: Data(text.utf8)) != nil }
    }

    /// Parses a message of an Asterisk that sends everything to a proxy's inner port.
    package func message(behindProxyAt port: Int) -> (message: SIPMessage, isSent: Bool)? {
        SIPMessage(String(buffer: payload)).map { ($0, destination.port == port) }
    }

    /// Parses the message, and finds its direction, which HEP does not state.
    /// - Parameter host: the address on which Asterisk listens.
    package func packet(ofAsteriskAt host: String) -> SIPPacket? {
        guard let message = SIPMessage(String(buffer: payload)) else { return nil }
        if let (address, port) = message.source {
            return SIPPacket(message: message, isSent: false, peerAddress: address, peerPort: port)
        }
        let own = ((try? System.enumerateDevices()) ?? []).compactMap { $0.address?.ipAddress } + [host]
        let isFromHere = own.contains(source.ipAddress ?? "")
        let isToHere = own.contains(destination.ipAddress ?? "")
        let program = message[message.status == nil ? "user-agent" : "server"]
        let isSent = isFromHere && (!isToHere || program == AsteriskFolder.userAgent)
        let peer = isSent ? destination : source
        return SIPPacket(message: message, isSent: isSent, peerAddress: peer.ipAddress ?? "", peerPort: peer.port ?? 0)
    }

    /// Delivers the copies that arrive on a UDP port of 127.0.0.1, until the task is cancelled.
    package static func follow(port: Int, _ receive: (SIPCapture) -> Void) async throws {
        typealias Datagram = AddressedEnvelope<ByteBuffer>
        let socket = try await DatagramBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelOption(.recvAllocator, value: FixedSizeRecvByteBufferAllocator(capacity: datagramLimit))
            .bind(host: "127.0.0.1", port: port) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try NIOAsyncChannel<Datagram, Datagram>(
                        wrappingChannelSynchronously: channel,
                        configuration: .init(
                            backPressureStrategy: .init(lowWatermark: backlogLimit / 2, highWatermark: backlogLimit)))
                }
            }
        try await socket.executeThenClose { inbound, _ in
            for try await datagram in inbound {
                if let capture = SIPCapture(datagram.data) { receive(capture) }
            }
        }
    }
}

/// A SIP message that Asterisk has sent or received.
package struct SIPPacket: Sendable {
    package let message: SIPMessage
    package let isSent: Bool
    package let peerAddress: String
    package let peerPort: Int

    package init(message: SIPMessage, isSent: Bool, peerAddress: String, peerPort: Int) {
        self.message = message
        self.isSent = isSent
        self.peerAddress = peerAddress
        self.peerPort = peerPort
    }
}
