import HTTPAPI
import NIOCore
import NIOPosix
import Testing

/// Clients that hold a connection without ever asking anything whole.
@Suite struct SlowRequestTests {
    /// Complete requests must be answered within it, even while other tests occupy all cores.
    private static let limit = TimeAmount.seconds(4)

    @Test(
        .timeLimit(.minutes(5)),
        arguments: [
            "GET /livez HTT", "POST /api/v1/conversations HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\n{",
        ])
    func `whoever sends a byte now and then loses the connection`(beginning: String) async throws {
        try await TestServer.run(requestLimit: Self.limit) { server in
            let client = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .connect(host: "127.0.0.1", port: server.port).get()
            try await client.writeAndFlush(ByteBuffer(string: beginning))
            // Never idle, until the server has had enough.
            while client.isActive {
                _ = try? await client.writeAndFlush(ByteBuffer(string: "x")).get()
                try await Task.sleep(for: .milliseconds(50))
            }
            #expect(try await TestClient(server: server).send("GET", "/livez").status == 200)
        }
    }

    @Test(.timeLimit(.minutes(5))) func `a connection that is asked again and again stays`() async throws {
        try await TestServer.run(requestLimit: Self.limit) { server in
            let client = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .connect(host: "127.0.0.1", port: server.port).get()
            // In all, longer than the limit.
            for _ in 0..<100 {
                try await client.writeAndFlush(ByteBuffer(string: "GET /livez HTTP/1.1\r\nHost: x\r\n\r\n"))
                try await Task.sleep(for: .milliseconds(50))
            }
            #expect(client.isActive)
            try await client.close()
        }
    }
}
