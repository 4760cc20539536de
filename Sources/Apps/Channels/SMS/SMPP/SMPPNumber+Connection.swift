import AppCore
import Channels
import Cryptography
import Foundation
import NIOCore
import NIOPosix

extension SMPPNumber {
    typealias Socket = NIOAsyncChannel<ByteBuffer, ByteBuffer>

    private static let addressLimit = 4
    private static let connectTimeout = TimeAmount.seconds(5)

    /// Connects to the first of the host's addresses that the address policy allows and that answers.
    func connect(_ services: Services) async throws -> Socket {
        let security = tls ? try TLSContext.client(authorityFile: services.settings.outbound.authority) : nil
        let addresses = try await NIOThreadPool.singleton.runIfActive { IPNetwork.addresses(ofHost: host) }
        var reason = addresses.first.map(AddressPolicy.refusal) ?? "the host was not found"
        for address in addresses.filter(services.outbound.policy.allows).prefix(Self.addressLimit) {
            try Task.checkCancellation()
            do {
                return try await connect(to: SocketAddress(ipAddress: address, port: port), security)
            } catch let error as IOError {
                reason = String(cString: strerror(error.errnoCode))
            } catch ChannelError.connectTimeout {
                reason = "it does not answer"
            }
        }
        throw ChannelFailure.unavailable("Cannot connect to \(host), port \(port): \(reason).")
    }

    private func connect(to address: SocketAddress, _ security: TLSContext?) async throws -> Socket {
        let bootstrap = ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton).connectTimeout(
            Self.connectTimeout)
        return try await bootstrap.connect(to: address) { channel in
            channel.eventLoop.makeCompletedFuture { () throws -> Socket in
                if let security {
                    try channel.pipeline.syncOperations.addHandler(security.makeClientHandler(host: host))
                }
                return try Socket(wrappingChannelSynchronously: channel)
            }
        }
    }
}
