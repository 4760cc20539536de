import Cluster
import ContactCentre
import HTTPAPI
import HTTPServing
import Logging
import NIOCore
import NIOPosix
import NodeIO
import Primitives
import Routing
import Cryptography
import ServiceLifecycle
import Synchronization

/// A whole node with its API on a loopback port, in this process.
struct TestServer: Sendable {
    static let key = try? TokenKey.make()

    let node: ClusterNode
    let system: TandemSystem
    let port: Int
    let isSecure: Bool
    let authorityFile: String?
    let admission: AdmissionGate

    /// Starts a server, runs `body` with it, and stops it gracefully.
    static func run(
        authority: TestAuthority? = nil, nodes: [NodeID] = [NodeID("n1")], transport: any Transport = SilentTransport(),
        log: (any LogHandler)? = nil, told: ToldCalls? = nil, requestLimit: TimeAmount = .seconds(60),
        testClock: Bool = false, erasureTimeout: TimeSpan = .seconds(3),
        placing: (inout ShardMap) -> Void = { _ in },
        beforeClosing: @escaping @Sendable () async -> Void = {},
        _ body: @escaping @Sendable (TestServer) async throws -> Void
    ) async throws {
        let group = MultiThreadedEventLoopGroup.singleton
        var map = ShardMap(shardCount: 8, nodes: nodes)
        placing(&map)
        var settings = ClusterNode.Settings(
            cluster: "test", node: NodeID("n1"), map: map, table: .contactCentre,
            incarnation: 1)
        if let told { settings.traced = { told.take($0) } }
        let loops = (0..<2).map { _ in NIOEntityLoop(group.next()) }
        let clock = SystemClock()
        let entityClock = testClock ? TestClock(real: clock, offsetSeconds: 0) { _ in } : nil
        let node = ClusterNode(
            settings,
            world: NodeWorld(
                clock: clock, entityClock: entityClock, loops: loops,
                log: VolatileLog(node: NodeID("n1"), map: settings.map), seed: 7))
        let system = TandemSystem(node: node)
        node.start(transport: transport)
        defer { node.stop() }
        let configurationCache = ConfigurationCache(node: node, zones: { TimeZones.offsets(of: $0) })
        configurationCache.start()
        guard let key else { throw TestFailure("no token key") }
        var logger = Logger(label: "test") { _ in log ?? SwiftLogNoOpLogHandler() }
        logger.logLevel = log == nil ? .critical : .info
        let (ports, portSource) = AsyncStream.makeStream(of: Int.self)
        var own = APIServer.Settings(
            host: "127.0.0.1", port: 0, tls: try authority?.serverContext(), version: "test",
            zones: { TimeZones.offsets(of: $0) })
        own.requestLimit = requestLimit
        own.erasureTimeout = erasureTimeout
        own.positionTimeout = .seconds(300)
        let server = APIServer(
            own, system: system,
            configurationCache: configurationCache,
            tokens: try TokenVerifier(keySet: try key.publicKeySet()), group: group,
            executor: { CallerExecutor(loop: NIOEntityLoop($0)) }, logger: logger,
            listening: { portSource.yield($0?.port ?? 0) }, beforeClosing: beforeClosing)
        // Without a name it would be called by all that it holds.
        let services = ServiceGroup(
            configuration: .init(services: [.init(service: server, serviceName: "API")], logger: logger))
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            tasks.addTask { try await services.run() }
            var iterator = ports.makeAsyncIterator()
            guard let port = await iterator.next() else { throw TestFailure("the server did not start") }
            let started = TestServer(
                node: node, system: system, port: port, isSecure: authority != nil,
                authorityFile: authority?.authorityFile, admission: server.admission)
            do {
                try await body(started)
            } catch {
                await services.triggerGracefulShutdown()
                throw error
            }
            await services.triggerGracefulShutdown()
            try await tasks.waitForAll()
        }
    }

    /// Whether this node leads the entity's shard.
    func leads(_ entity: EntityID) -> Bool { node.leader(of: node.map.shard(of: entity)) == node.id }

    static func token(
        _ subject: String, _ roles: [String], divisions: [String] = ["*"], expiresIn: TimeSpan = .seconds(3_600)
    ) throws -> String {
        guard let key else { throw TestFailure("no token key") }
        return try key.sign(
            TokenClaims(
                subject: subject, roles: roles, divisions: divisions, expires: SystemClock().now + expiresIn))
    }

    func client(_ role: String) throws -> TestClient {
        TestClient(server: self, token: try Self.token(role, [role]))
    }

    func agent(_ id: String) throws -> TestClient { TestClient(server: self, token: try Self.token(id, ["agent"])) }
}

/// What the node of a server told of calls for traced requests.
final class ToldCalls: Sendable {
    private let list = Mutex<[TracedCall]>([])

    func take(_ call: TracedCall) { list.withLock { $0.append(call) } }
    var calls: [TracedCall] { list.withLock { $0 } }
}

struct TestFailure: Error, CustomStringConvertible {
    let description: String
    init(_ description: String) { self.description = description }
}

/// One node needs no links.
final class SilentTransport: Transport {
    func send(_ frame: Frame, to peer: NodeID, on linkClass: LinkClass) -> Bool { false }
}
