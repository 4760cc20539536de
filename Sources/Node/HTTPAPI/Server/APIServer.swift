public import Cluster
public import ContactCentre
package import HTTPServing
import HummingbirdCore
internal import JSONDocuments
public import Logging
public import NIOCore
public import Primitives
public import Cryptography
public import ServiceLifecycle
import Synchronization

/// The HTTP API of one node (`/api/v1`). Any node serves any request.
///
/// ``run()`` listens until a graceful shutdown. The shutdown closes the listener, serves open connections until the
/// node has handed over its leaderships, ends event streams, and lets requests in flight finish. With a TLS context,
/// the server speaks only HTTPS.
public struct APIServer: Service {
    /// The server's configuration.
    public struct Settings: Sendable {
        /// A host name or address to listen at.
        public var host: String
        /// 0 lets the system choose.
        public var port: Int
        /// Nil: plain HTTP.
        public var tls: (any TLSAcceptor)?
        /// Connections served at once; further ones wait in the system's backlog.
        public var connectionLimit: Int
        /// The version of the program, as `/cluster` and the OpenAPI document show it.
        public var version: String
        /// Looks up a time zone by its IANA name.
        public var zones: @Sendable (String) -> ZoneOffsets?
        /// The time limit from a request's first byte to its response's first byte. After it, the connection is closed.
        public var requestLimit = TimeAmount.seconds(60)
        /// How long a list waits for the write that its `Tandem-Position` names.
        public var positionTimeout = Duration.seconds(3)
        /// How long a response waits for an erasure to finish. The driver looks for work once a second.
        public var erasureTimeout = TimeSpan.seconds(3)
        private(set) var policy = APIPolicy()
        /// Logs every request whose `traceparent` is sampled, not only those that ask for it in `tracestate`.
        private(set) var logsSampledTraces = false

        public init(
            host: String, port: Int, tls: (any TLSAcceptor)? = nil, connectionLimit: Int = .max, version: String,
            zones: @escaping @Sendable (String) -> ZoneOffsets?
        ) {
            self.zones = zones
            self.host = host
            self.port = port
            self.tls = tls
            self.connectionLimit = connectionLimit
            self.version = version
        }

        package func applying(_ policy: APIPolicy, logsSampledTraces: Bool) -> Settings {
            var settings = self
            settings.policy = policy
            settings.logsSampledTraces = logsSampledTraces
            return settings
        }
    }

    /// The roles that a token can have.
    public static let roleNames: [String] = Role.allCases.map(\.rawValue)
    /// A connection that has no request for this long is closed.
    public static let idleTimeout = TimeAmount.seconds(120)
    /// How long a stopping node waits for clients to leave, after its handover, before it closes idle connections.
    public static let drainTimeout = Duration.seconds(4)

    private let settings: Settings
    private let routes: [Route]
    private let services: APIServices
    private let group: any EventLoopGroup
    private let executor: @Sendable (any EventLoop) -> any TaskExecutor
    private let logger: Logger
    private let listening: @Sendable (SocketAddress?) async -> Void
    private let beforeClosing: @Sendable () async -> Void

    /// - Parameters:
    ///   - system: the node that calls go through; started before ``run()``.
    ///   - configurationCache: this node's copy of the configuration.
    ///   - tokens: checks bearer tokens.
    ///   - group: the event loops for the connections. The caller still owns it.
    ///   - executor: runs the tasks of a loop's connections on that loop, and lets it get to its sockets between them.
    ///   - listening: called once, with the bound address.
    ///   - beforeClosing: runs in a graceful shutdown after the listener has closed; connections are served meanwhile.
    public init(
        _ settings: Settings, system: TandemSystem, configurationCache: ConfigurationCache,
        tokens: TokenVerifier, group: any EventLoopGroup,
        executor: @escaping @Sendable (any EventLoop) -> any TaskExecutor, logger: Logger,
        listening: @escaping @Sendable (SocketAddress?) async -> Void = { _ in },
        beforeClosing: @escaping @Sendable () async -> Void = {}
    ) {
        self.settings = settings
        self.group = group
        self.executor = executor
        self.logger = logger
        self.listening = listening
        self.beforeClosing = beforeClosing
        let testClock = system.node.world.entityClock as? TestClock
        routes = APIRoutes.all + (testClock.map { TestClockRoutes(clock: $0).routes } ?? [])
        services = APIServices(
            system: system, configurationCache: configurationCache,
            configuration: ConfigurationMirror(system: system, background: globalConcurrentExecutor),
            tokens: tokens,
            version: settings.version,
            zones: settings.zones, erasureTimeout: settings.erasureTimeout,
            positions: WritePositions(timeout: settings.positionTimeout),
            admission: AdmissionGate(capacity: settings.policy.concurrentRequests),
            started: system.node.world.clock.now,
            feeds: EventFeeds(), logger: logger,
            document: ServedDocument(routes, version: settings.version))
    }

    package var admission: AdmissionGate { services.admission }

    /// Serves until a graceful shutdown or cancellation.
    /// - Throws: if the address cannot be bound.
    public func run() async throws {
        let configuration = HTTP1Channel.Configuration(
            additionalChannelHandlers: [UnreadableRequest()], idleTimeout: Self.idleTimeout,
            httpDecoderConfiguration: .init(
                maxHeaderFieldSize: UnreadableRequest.headLimit, maxHeaderListSize: UnreadableRequest.headLimit,
                maxHeaderFieldCount: UnreadableRequest.fieldLimit))
        let (tls, limit) = (settings.tls, settings.requestLimit)
        let drain = ConnectionDrain()
        let responder = APIResponder(table: RouteTable(routes), services: services, settings: settings)
        let server = try HTTPServerBuilder { [executor] responder in
            let http = ConformingChannel(
                base: HTTP1Channel(responder: responder, configuration: configuration), bodyTime: limit)
            let plain = FrontedChannel(base: http) { RequestDeadline(limit: limit) }
            guard let tls else { return DrainedChannel(base: plain, drain: drain, executor: executor) }
            let secure = FrontedChannel(base: plain) { try tls.makeAcceptingHandler() }
            return DrainedChannel(base: secure, drain: drain, executor: executor)
        }.buildServer(
            configuration: ServerConfiguration(
                address: .hostname(settings.host, port: settings.port),
                availableConnectionsDelegate: MaximumAvailableConnections(settings.connectionLimit)),
            eventLoopGroup: group, logger: logger
        ) { (request, writer: consuming ResponseWriter, channel) in
            try await responder.respond(to: request, through: writer, on: channel)
        } onServerRunning: { [listening, logger] channel in
            logger.info("http server listens", metadata: ["address": "\(channel.localAddress?.description ?? "")"])
            await listening(channel.localAddress)
        }
        let feeds = services.feeds
        services.configurationCache.onAgentsDeleted { feeds.end(of: $0) }
        let beats = group.next().scheduleRepeatedTask(initialDelay: .seconds(1), delay: .seconds(1)) { _ in
            feeds.beat()
        }
        defer { beats.cancel() }
        let maintenance = Task { await services.maintainTables() }
        defer { maintenance.cancel() }
        let gaps = Task { await InheritedGaps(services: services).follow() }
        defer { gaps.cancel() }
        let ending = Mutex<Task<Void, Never>?>(nil)
        try await withGracefulShutdownHandler {
            try await ServiceGroup(services: [server], logger: logger).run()
        } onGracefulShutdown: { [beforeClosing] in
            let task = Task {
                await beforeClosing()
                feeds.stop()
                await drain.empties(within: Self.drainTimeout)
                drain.release()
                // The server does not wait for the connections that it has dropped.
                await drain.empties(within: Self.drainTimeout)
            }
            ending.withLock { $0 = task }
        }
        // Without connections the server ends at once, but the shutdown work takes longer.
        await ending.withLock { $0 }?.value
        await TableEvaluator(services.useCases).flushUsage()
    }
}
