public import Cluster
import ContactCentre
import Foundation
import HTTPAPI
public import Logging
import Membership
import NIOCore
import NIOPosix
public import NodeIO
import NodeLog
import Primitives
import Routing
import SecureTransport
import Cryptography
import ServerRuntime
public import ServiceLifecycle
import UnixSignals

/// Builds a node's objects from its configuration, and starts and stops them in order.
public struct AssembledNode: Sendable {
    /// The version of this build.
    public static let version = "0.1.0"

    private let configuration: NodeConfiguration
    private let credentials: Credentials
    private let hasTestClock: Bool
    private let backups: String?
    private let logger: Logger

    /// - Parameters:
    ///   - testClock: lets an administrator move the time forward (docs/contributor/test-clock.md).
    ///   - backups: the machine's folder of backups.
    public init(
        _ configuration: NodeConfiguration, _ credentials: Credentials, testClock: Bool = false, backups: String? = nil,
        logger: Logger
    ) {
        self.backups = backups
        hasTestClock = testClock
        self.configuration = configuration
        self.credentials = credentials
        self.logger = logger
    }

    /// Runs the node until the process is asked to stop.
    /// - Parameter companions: further services, which run from when the node is ready until it stops.
    /// - Throws: ``Failure`` when it cannot start; nothing was changed then.
    public func run(beside companions: (TandemSystem) -> [any Service] = { _ in [] }) async throws {
        let host = HostMonitor(
            credentials, directory: configuration.data.directory, limit: .raise(filesPerConnection: 1, logger: logger),
            logger: logger)
        let monitoring = Task { await host.run() }
        defer { monitoring.cancel() }
        for address in [linkAddress, httpAddress] { try await address.waitForName(logger: logger) }
        try await run(on: host, beside: companions)
    }

    private var linkAddress: ListenAddress { ListenAddress(setting: "listen", endpoint: configuration.listen) }
    private var httpAddress: ListenAddress { ListenAddress(setting: "http", endpoint: configuration.http.endpoint) }

    private func run(on host: HostMonitor, beside companions: (TandemSystem) -> [any Service]) async throws {
        let clock = host.clock
        let entityLoops = MultiThreadedEventLoopGroup(
            numberOfThreads: configuration.loops == 0 ? System.coreCount : configuration.loops)
        let controlLoop = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let storage = try openStorage(at: clock.now)
        let entityClock = try entityClock(clock, storage)
        let map = try await ClusterEntry(configuration: configuration, credentials: credentials, logger: logger)
            .map(storage, group: controlLoop)
        let node = try makeNode(map, host, entityClock, entityLoops, controlLoop, storage)
        let transport = makeTransport(node, entityLoops, controlLoop)
        credentials.links.observe { transport.replaceContext($0.context) }
        node.start(transport: transport)
        let configurationCache = ConfigurationCache(node: node, zones: { TimeZones.offsets(of: $0) })
        configurationCache.start()
        let port = try await linkAddress.bind { try await transport.start() }
        logger.info(
            "node started",
            metadata: [
                "tandem.cluster": "\(configuration.cluster)", "tandem.port": "\(port)",
                "tandem.shards": "\(node.map.groups(on: node.id).count)",
                "tandem.epoch": "\(node.settings.incarnation)",
            ])
        for (role, token) in try credentials.developmentTokens(now: entityClock.now) {
            print("development token, \(role): \(token)")
        }
        let check = FounderCheck(
            configuration: configuration, credentials: credentials, storage: storage, node: node, logger: logger)
        await waitUntilReady(NodeReadiness(node, configurationCache))
        let unasked = try await check.ask(check.others, every: .milliseconds(200), for: .seconds(5), controlLoop)
        let founders = Task { try await check.ask(unasked, every: .seconds(2), for: nil, controlLoop) }
        let system = TandemSystem(node: node)
        let deleting = Task { await deleteData(system, configurationCache) }
        let flushing = Task { await Allocator.flushThreadCaches(of: node.world) }
        let api = APIServer(
            APIServer.Settings(
                host: configuration.http.endpoint.host, port: configuration.http.endpoint.port,
                tls: credentials.https, connectionLimit: host.limit.connections, version: Self.version,
                zones: { TimeZones.offsets(of: $0) }
            )
            .applying(configuration.api.policy, logsSampledTraces: configuration.api.logsSampledTraces),
            system: system, configurationCache: configurationCache,
            tokens: credentials.verifier, group: entityLoops,
            executor: { CallerExecutor(loop: NIOEntityLoop($0)) }, logger: logger,
            beforeClosing: { [drain = Drain(node: node, logger: logger)] in await drain.run() })
        var services = ServiceGroupConfiguration(
            // Without a name, each service would be described by its contents, which include the whole node.
            services: ([api] + companions(system)).map { .init(service: $0, serviceName: "\(type(of: $0))") },
            gracefulShutdownSignals: [.sigterm, .sigint], logger: logger)
        // A client that never ends its request does not keep the node from stopping.
        services.maximumGracefulShutdownDuration = Drain.limit + .seconds(10)
        let group = ServiceGroup(configuration: services)
        try await httpAddress.bind { try await group.run() }
        founders.cancel()
        for task in [deleting, flushing] { task.cancel() }
        node.membership.leave()
        await transport.stop()
        node.stop()
        storage.close()
        logger.info("node stopped")
        try await entityLoops.shutdownGracefully()
        try await controlLoop.shutdownGracefully()
    }

    /// Carries out erasures and retention until it is cancelled.
    private func deleteData(_ system: TandemSystem, _ cache: ConfigurationCache) async {
        let eraser = ErasureDriver(system: system) { [logger] error in
            logger.warning("an erasure is delayed, and is retried: \(error)")
        }
        async let erasing: Void = eraser.run()
        let retention = RetentionDriver(system: system, cache: cache) { [logger] error in
            logger.warning("retention is delayed: \(error)")
        }
        let backfill = HolderBackfill(system: system) { [logger] error in
            logger.notice("the check of customers' identifiers is delayed, and is retried: \(error)")
        }
        async let registering: Void = backfill.run()
        await retention.run()
        await erasing
        await registering
    }

    /// Delays listening until the node knows the leaders, since earlier clients would only wait. If the cluster is
    /// unhealthy, the node starts listening after a while anyway, and reports why it is not ready.
    private func waitUntilReady(_ readiness: NodeReadiness) async {
        let began = ContinuousClock.now
        while readiness.reason != nil, ContinuousClock.now - began < .seconds(5) {
            try? await Task.sleep(for: .milliseconds(20))
        }
    }

    private func openStorage(at now: Instant) throws -> NodeStorage {
        let directory = configuration.data.directory
        let storage: NodeStorage
        do {
            storage = try NodeStorage(
                directory: directory, cluster: configuration.cluster, node: configuration.node.name, now: now
            ) { [logger] error in
                logger.critical("the log cannot go on; the node ends", metadata: ["tandem.error": "\(error)"])
                _exit(70)
            }
        } catch {
            throw Failure("\(directory): \(error)\nThe node did not start; nothing was changed.", code: 1)
        }
        if storage.recovered.report.hasDamage {
            logger.warning("the log had damage", metadata: ["tandem.report": "\(storage.recovered.report)"])
        }
        return storage
    }

    /// Data that a test clock has moved ahead needs that clock: with real time, its timers would stand still.
    private func entityClock(_ real: SystemClock, _ storage: NodeStorage) throws -> any NodeClock {
        let directory = configuration.data.directory
        let offset: Int64
        do { offset = try storage.testClockOffsetSeconds() } catch {
            throw Failure("\(directory): the offset of the test clock cannot be read: \(error)", code: 1)
        }
        if hasTestClock {
            logger.warning("the test clock is on", metadata: ["tandem.offsetSeconds": "\(offset)"])
            return TestClock(real: real, offsetSeconds: offset, store: storage.storeTestClock)
        }
        guard offset == 0 else {
            throw Failure(
                "\(directory): a test clock has moved this data \(offset) seconds ahead. "
                    + "Start the node with --test-clock, or delete the directory.", code: 2)
        }
        return real
    }

    private func makeNode(
        _ map: ShardMap, _ host: HostMonitor, _ entityClock: any NodeClock, _ loops: MultiThreadedEventLoopGroup,
        _ control: MultiThreadedEventLoopGroup, _ storage: NodeStorage
    ) throws -> ClusterNode {
        let clock = host.clock
        var entropy = SystemRandomNumberGenerator()
        var settings = ReplicatedLog.Settings(
            node: configuration.node, map: map, seed: entropy.next(),
            snapshotBytes: configuration.data.snapshotBytes,
            die: { [logger] reason in
                logger.critical("the log cannot go on; the node ends", metadata: ["tandem.error": "\(reason)"])
                _exit(70)
            })
        configuration.detection.apply(to: &settings)
        // A single node has no rounds of replication to save.
        if map.members.count > 1 { settings.commitInterval = configuration.data.commitInterval }
        settings.dutyChanged = { [logger] duty in logger.warning("\(duty)") }
        settings.leaderChanged = { [logger] shard, leader in
            logger.debug("shard \(shard) is led by \(leader?.name ?? "nobody")")
        }
        let log = try ReplicatedLog(
            settings, recovered: storage.takeRecovered(),
            writer: storage.writer, snapshotStorage: storage.snapshotStorage, loop: NIOEntityLoop(control.next()),
            clock: clock)
        // A new log counts as a forced recovery, which the start time identifies.
        let incarnation = UInt64(clamping: clock.now.microseconds)
        var node = ClusterNode.Settings(
            cluster: configuration.cluster, node: configuration.node, map: map, table: .contactCentre,
            incarnation: incarnation)
        node.life = storage.life
        if let bound = configuration.data.localMessages { node.localMessages = bound }
        if let limit = configuration.data.groupAgents { node.groupAgents = limit }
        node.locator = ConfigurationLocator()
        node.feedRetention = configuration.data.feedAge
        node.history.evictAfter = configuration.data.evictAfter
        node.history.retention = configuration.data.conversationAge
        node.retention = ArchiveRetention(age: configuration.data.journeyAge)
        node.needsRetentionPermit = true
        node.recoveryPostponed = { [logger] shard, lost in
            logger.error("shard \(shard) has too much work to reconcile with shard \(lost); raise the version floor")
        }
        node.unreadable = { [logger] in logger.error("\($0.description)") }
        node.dataLost = { [logger] in logger.error("data is lost: \($0)") }
        connect(storage, to: &node)
        node.announceRefused = { [logger] reason in
            logger.warning("the registry does not take what this node says of itself: \(reason)")
            if reason == .otherDisk { _exit(1) }
        }
        node.replaceAfter = configuration.replaceAfter
        configuration.detection.apply(to: &node.swim)
        node.replacing = { [logger, configuration] lost in
            logger.warning(
                "node \(lost) has been away for too long; what it keeps is put on others",
                metadata: ["tandem.minutes": "\(configuration.replaceAfter.milliseconds / 60_000)"])
        }
        node.metadata = MemberMetadata(
            address: configuration.advertised.text, zone: configuration.zone, version: Self.version)
        node.memberChanged = { [logger] change in
            let line: Logger.Message = "node \(change.member.id) \(change.kind)"
            switch change.kind {
            case .updated: logger.debug(line)
            case .suspected, .confirmed, .died: logger.warning(line)
            case .joined, .refuted, .left, .forgotten: logger.notice(line)
            }
        }
        node.traced = { [logger] call in
            logger.info(
                "traced call",
                metadata: Logger.Metadata(
                    uniqueKeysWithValues: call.fields.map { ($0.name, Logger.MetadataValue.string($0.value)) }))
        }
        node.diverged = { [logger] divergence in
            logger.critical(
                "replicas differ; this one does not lead while another can. Keep a copy of the data directory and report it",
                metadata: ["tandem.error": "\(divergence)"])
        }
        return ClusterNode(
            node,
            world: NodeWorld(
                clock: clock, entityClock: entityClock, loops: loops.makeIterator().map { NIOEntityLoop($0) },
                control: NIOEntityLoop(control.next()), log: log, snapshotStorage: storage.snapshotStorage,
                load: { [load = ProcessorLoad(cores: System.coreCount)] in load.thousandths },
                disk: { [thread = storage.thread] in thread.counters.figures },
                certificateEnds: { [credentials] in credentials.links.current.certificateExpiry },
                host: { host.figures }, sealer: DataSealer(),
                seed: entropy.next()))
    }

    private func connect(_ storage: NodeStorage, to node: inout ClusterNode.Settings) {
        node.disk = storage.disk
        node.storedFormat = storage.format
        node.foundingFormat = storage.foundingFormat
        node.storeFormat = { [logger] format in
            do { try storage.store(format) } catch {
                logger.critical(
                    "the identity file cannot be rewritten; the node ends", metadata: ["tandem.error": "\(error)"])
                _exit(70)
            }
            logger.info("the data directory now has format \(format) (version floor \(format.floor))")
            return true
        }
        guard let notes = backups.map(BackupNotes.init) else { return }
        let writer = DispatchQueue(label: "backup-notes")
        node.storeBackupNote = { [logger] note, complete in
            writer.async {
                do { try notes.add(note) } catch {
                    logger.error("a redaction or revocation cannot be stored beside the backups: \(error)")
                    return complete(false)
                }
                complete(true)
            }
        }
    }

    private func makeTransport(
        _ node: ClusterNode, _ entityLoops: MultiThreadedEventLoopGroup, _ controlLoop: MultiThreadedEventLoopGroup
    ) -> TLSTransport {
        var entropy = SystemRandomNumberGenerator()
        let hello = node.hello(.control)
        let map = node.map
        let peers = configuration.peers.filter { map.member($0.node) != nil }
        var settings = TLSTransport.Configuration(
            listenHost: configuration.listen.host, listenPort: configuration.listen.port, tls: credentials.cluster,
            hello: .init(
                cluster: hello.cluster, node: hello.node, incarnation: hello.incarnation,
                methodTable: hello.methodTable, shardCount: hello.shardCount, disk: hello.disk),
            peers: peers.map { .init($0.node, host: $0.endpoint.host, port: $0.endpoint.port) },
            randomSeed: entropy.next())
        settings.members = map.members
        return TLSTransport(
            configuration: settings, delegate: node,
            loop: { $0 == .control ? controlLoop.next() : entityLoops.next() }, logger: logger)
    }
}
