import NIOCore
import NIOHTTP1
import NIOPosix
import NIOWebSocket

/// Reads a WebSocket of a server on this machine.
enum SocketClient {
    struct Refused: Error, CustomStringConvertible {
        var description: String { "the WebSocket was refused" }
    }

    enum Message {
        case opened
        case text([UInt8])
        case binary([UInt8])
    }

    private typealias Socket = NIOAsyncChannel<WebSocketFrame, WebSocketFrame>
    private static let messageLimit = 1 << 20
    private static let handshakeLimit = TimeAmount.seconds(5)

    /// Returns when the server closes the connection.
    static func read(
        port: Int, target: String, headers: [(String, String)], _ receive: (Message) async throws -> Void
    ) async throws {
        let head = HTTPRequestHead(
            version: .http1_1, method: .GET, uri: target, headers: HTTPHeaders([("Host", "127.0.0.1")] + headers))
        let upgrade: EventLoopFuture<Socket?> = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .connect(host: "127.0.0.1", port: port) { channel in
                channel.eventLoop.makeCompletedFuture { try upgrading(channel, with: head) }
            }
        guard let socket = try await upgrade.get() else { throw Refused() }
        try await socket.executeThenClose { inbound, outbound in
            try await receive(.opened)
            for try await frame in inbound {
                switch frame.opcode {
                case .text: try await receive(.text(Array(buffer: frame.unmaskedData)))
                case .binary: try await receive(.binary(Array(buffer: frame.unmaskedData)))
                case .ping:
                    try await outbound.write(
                        WebSocketFrame(fin: true, opcode: .pong, maskKey: .random(), data: frame.unmaskedData))
                case .connectionClose: return
                default: break
                }
            }
        }
    }

    private static func upgrading(
        _ channel: any Channel, with head: HTTPRequestHead
    ) throws -> EventLoopFuture<Socket?> {
        let timer = channel.eventLoop.scheduleTask(in: handshakeLimit) { channel.close(promise: nil) }
        let upgrader = NIOTypedWebSocketClientUpgrader<Socket?>(maxFrameSize: messageLimit) { channel, _ in
            channel.eventLoop.makeCompletedFuture {
                timer.cancel()
                try channel.pipeline.syncOperations.addHandler(
                    NIOWebSocketFrameAggregator(
                        minNonFinalFragmentSize: 1, maxAccumulatedFrameCount: 1_024,
                        maxAccumulatedFrameSize: messageLimit))
                return try Socket(wrappingChannelSynchronously: channel)
            }
        }
        let configuration = NIOTypedHTTPClientUpgradeConfiguration(upgradeRequestHead: head, upgraders: [upgrader]) {
            $0.close().recover { _ in }.map { nil }
        }
        var pipeline = NIOUpgradableHTTPClientPipelineConfiguration(upgradeConfiguration: configuration)
        pipeline.leftOverBytesStrategy = .forwardBytes
        return try channel.pipeline.syncOperations.configureUpgradableHTTPClientPipeline(configuration: pipeline)
    }
}
