import APIClient
import AppCore
import ChildProcesses
import Foundation
import JSONDocuments
import NIOCore
import NIOPosix
import TandemSDK

/// A cluster of one `tandem-node` child process, with a test clock. Its keys and data are in `folder`.
struct TestNode {
    /// The build puts the programs beside the test bundle.
    private static let programs = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath().deletingLastPathComponent()
    /// A loopback address made of this process's id, so that no other process takes a port that is free on it.
    private static let host = "127.\(getpid() >> 16 & 15).\(getpid() >> 8 & 255).\(getpid() & 255)"
    private static let startLimit = Duration.seconds(60)

    private let folder: URL
    private let apiPort: Int
    private let linkPort: Int

    /// Starts the node, runs `body` once it is ready, and kills it.
    static func run(in folder: URL, _ body: (TestNode) async throws -> Void) async throws {
        let (apiPort, linkPort) = try await freePorts()
        let node = TestNode(folder: folder, apiPort: apiPort, linkPort: linkPort)
        try await node.control("certs", "init", "--dir", folder.path, "--cluster", "dev")
        try await node.control("certs", "issue", "--dir", folder.path, "--node", "n1", "--host", host)
        try Data(node.configuration.encoded).write(to: folder.appending(path: "n1.yaml"))
        let child = try await node.start("tandem-node", ["--config", node.path("n1.yaml"), "--test-clock"])
        var failure: (any Error)?
        do {
            try await node.waitUntilReady(child)
            try await body(node)
        } catch {
            failure = error
        }
        child.send(SIGKILL)
        _ = await child.wait()
        if let failure { throw failure }
    }

    var url: String { "http://\(Self.host):\(apiPort)" }

    func path(_ name: String) -> String { folder.appending(path: name).path }

    func file(_ name: String) -> JSONValue { .text(path(name)) }

    private var configuration: JSONValue {
        let link: JSONValue = ["host": .text(Self.host), "port": .integer(Int64(linkPort))]
        return [
            "cluster": "dev", "node": "n1", "listen": link, "http": link.with(["port": .integer(Int64(apiPort))]),
            "peers": [link.with(["node": "n1"])],
            "tls": ["authority": file("authority.pem"), "certificate": file("n1.pem"), "key": file("n1.key")],
            "tokens": ["jwks": file("jwks.json"), "developmentKey": file("tokens.key")],
            "data": ["directory": file("n1")], "shards": ["count": 4], "loops": 1,
        ]
    }

    private static func freePorts() async throws -> (Int, Int) {
        let bootstrap = ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
        let first = try await bootstrap.bind(host: host, port: 0).get()
        let second = try await bootstrap.bind(host: host, port: 0).get()
        let ports = [first, second].compactMap { $0.localAddress?.port }
        for channel in [first, second] { try await channel.close() }
        return (ports[0], ports[1])
    }

    private func start(_ program: String, _ arguments: [String]) async throws -> ChildProcess {
        let log = open(path("\(program).log"), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        defer { close(log) }
        return try await ChildProcess.start(
            [Self.programs.appending(path: program).path] + arguments, in: .inherited, output: log)
    }

    private func control(_ arguments: String...) async throws {
        guard try await start("tandemctl", arguments).wait() == 0 else { throw failure(of: "tandemctl") }
    }

    private func waitUntilReady(_ child: ChildProcess) async throws {
        let client = TandemClient(servers: [url])
        let deadline = ContinuousClock.now + Self.startLimit
        while (try? await client.send("GET", "/readyz"))?.status != 200 {
            guard child.status == nil, .now < deadline else { throw failure(of: "tandem-node") }
            try await Task.sleep(for: .milliseconds(50))
        }
    }

    private func failure(of program: String) -> StartupError {
        let log = (try? String(contentsOfFile: path("\(program).log"), encoding: .utf8)) ?? ""
        return StartupError("\(program) in \(Self.programs.path) failed or is not built. \(log.suffix(2_000))")
    }
}
