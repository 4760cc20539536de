import AppCore
import NIOCore
import NIOPosix
import Testing

@Suite struct OutboundPoolTests {
    /// Responds to each request with the client's port, which identifies the connection.
    private final class PortReporter: ChannelInboundHandler, Sendable {
        typealias InboundIn = ByteBuffer
        typealias OutboundOut = ByteBuffer

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            let port = String(context.remoteAddress?.port ?? 0)
            let response = "HTTP/1.1 200 OK\r\nContent-Length: \(port.count)\r\n\r\n\(port)"
            context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: response)), promise: nil)
        }
    }

    @Test func `a connection is reused only within its pool`() async throws {
        let server = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelInitializer { $0.pipeline.addHandler(PortReporter()) }
            .bind(host: "127.0.0.1", port: 0).get()
        defer { server.close(promise: nil) }
        let client = OutboundClient(policy: AddressPolicy(allowing: ["127.0.0.1"]))
        let url = "http://127.0.0.1:\(try #require(server.localAddress?.port))/"

        var connections: [[UInt8]] = []
        for pool in ["one key", "another key", "one key", "another key"] {
            var request = OutboundClient.Request("GET", url, headers: [:], body: nil)
            request.pool = pool
            connections.append(try await client.send(request, within: .seconds(30)).body)
        }

        #expect(connections[0] != connections[1])
        #expect(connections[0] == connections[2] && connections[1] == connections[3])
    }
}
