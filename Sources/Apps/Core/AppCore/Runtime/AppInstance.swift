import Database
import Logging
import ServerRuntime
import ServiceLifecycle

/// One running instance of the applications: its database, features, server and background work.
package struct AppInstance: Service {
    private let settings: Settings
    private let features: [any Feature.Type]
    private let hasTestClock: Bool
    private let https: HTTPSCertificate?
    private let logger: Logger

    package init(_ settings: Settings, features: [any Feature.Type], hasTestClock: Bool, logger: Logger) throws {
        self.settings = settings
        self.features = features
        self.hasTestClock = hasTestClock
        self.logger = logger
        CredentialWatcher.ignoreEarlyHangups()
        https = try settings.listen.loadCertificate(logger: logger)
        let names = features.map { $0.name }
        if let unknown = settings.parts?.first(where: { !names.contains($0) }) {
            throw StartupError("parts: '\(unknown)' is unknown. The parts are \(names.joined(separator: ", ")).")
        }
    }

    package func run() async throws {
        // A server of its own needs some time to start.
        let wait = Duration.seconds(settings.database.directory == nil ? 3 : 20)
        let (failures, failure) = AsyncThrowingStream.makeStream(of: Never.self)
        try await withThrowingTaskGroup { group in
            group.addTask {
                try await run(databaseWait: wait, didFail: { failure.finish(throwing: $0) }, serve: listen)
            }
            group.addTask { for try await _ in failures {} }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    /// Runs the database, the features and their background work until `serve` returns.
    /// - Parameters:
    ///   - databaseWait: `serve` starts without PostgreSQL if that is still unavailable after this long.
    ///   - didFail: called if the migrations are refused after `serve` has started.
    package func run(
        databaseWait: Duration = .seconds(60), didFail: @escaping @Sendable (any Error) -> Void = { _ in },
        serve: (Registry, Services) async throws -> Void
    ) async throws {
        let (postgres, database) = try await openDatabase()
        let permissions =
            [.readAudit, .readMetrics, .exportCustomers, .manageBackups, .moveTestClock]
            + [.readHistory, .searchConversations, .shareConversations, .editCustomers]
            + features.flatMap { $0.permissions }
        let services = try Services(
            settings, database: database, features: features, permissions: permissions, hasTestClock: hasTestClock,
            logger: logger)
        // PostgreSQL stops last: leaving this scope cancels it and waits for it.
        async let _: Void? = postgres?.run()
        // It starts first, because a frozen instance can hold a lock that the migrations need.
        async let _: Void = DatabaseMonitor(database, logger: logger).run(on: services.scheduler)
        let registry = try await install(services)
        let startup = DatabaseStartup(migrations + [BackupScope.ownMigrations], registry, services)
        let isPrepared = try await cancelWhenGracefulShutdown { try await startup.attempt(for: databaseWait) }
        try await withThrowingDiscardingTaskGroup { group in
            for task in registry.essentialTasks { group.addTask(operation: task) }
            group.addTask { [tasks = registry.backgroundTasks] in
                do {
                    if !isPrepared { try await startup.finish() }
                } catch {
                    if !Task.isCancelled { didFail(error) }
                    return
                }
                await withDiscardingTaskGroup { group in
                    for task in tasks { group.addTask(operation: task) }
                }
            }
            defer { group.cancelAll() }
            try await serve(registry, services)
        }
    }

    /// Creates or upgrades the tables, and does nothing else. It needs no cluster.
    package func migrate() async throws {
        let (postgres, database) = try await openDatabase()
        async let _: Void? = postgres?.run()
        let all = migrations + [BackupScope.ownMigrations]
        try await database.retrying { try await Migrations.apply(all, to: database) }
    }

    /// Also returns the instance's own server, if it has one. The caller must run it.
    private func openDatabase() async throws -> (PostgresServer?, Database) {
        var postgres: PostgresServer?
        if let directory = settings.database.directory {
            postgres = try await PostgresServer(
                directory: directory, programs: settings.database.programs, logger: logger)
        }
        let url = postgres?.url ?? settings.database.url ?? ""
        return (postgres, Database(url: url, connections: settings.database.connections))
    }

    private var migrations: [Migrations] {
        let core = Migrations(
            feature: "core",
            [
                JobQueue.schema, ConfigurationTables.schema, ConfigurationTables.secrets, FeedPositions.schema,
                ErasedConversations.schema, DeferredEvents.schema, JobQueue.tracing, DoubtfulErasures.schema,
                DeletedParts.schema, RequestLog.schema, Revocations.schema,
            ])
        return [core] + features.map { Migrations(feature: $0.name, $0.migrations) }
    }

    private func install(_ services: Services) async throws -> Registry {
        var registry = Registry()
        let testClock = hasTestClock ? try TestClock(services) : nil
        await testClock?.synchronize()
        for feature in features where feature.isRequired || settings.parts?.contains(feature.name) ?? true {
            try await feature.install(in: &registry, services)
        }
        let erasure = ErasureConsumer(services: services, features: services.personalData)
        registry.feedConsumers.append(erasure)
        registry.jobs += [erasure.confirmation.job] + InputsInFlight(services).jobs
        registry.routes.append(CustomerExport(services: services, features: erasure.features).route)
        registry.routes += DoubtfulErasureRoutes(erasure: erasure).routes
        services.health.register(erasure.doubts.check)
        let scope = BackupScope(features, migrations)
        let backups = Backups(scope, services, logger)
        let restores = Restores(scope, erasure, services, logger)
        registry.routes +=
            BackupRoutes(backups: backups).routes + RestoreRoutes(restores: restores, logger: logger).routes
        registry.backgroundTasks += [backups.releaseSnapshots, restores.run, RevocationSender(services: services).run]
        registry.jobs.append(Revocations(services).backfill)
        if let move = FileMove(scope, services) {
            registry.backgroundTasks.append {
                if let summary = await move.runUntilDone(services) { logger.notice("\(summary)") }
            }
        }
        registry.routes.append(BrowserErrors().route)
        registry.routes += ConfigurationRoutes.routes(for: registry.configurationKinds)
        services.batchKinds.withLock { [kinds = registry.batchKinds] in $0 = kinds }
        services.otherRestorableKinds.withLock { [kinds = registry.restorableKinds] in $0 = kinds }
        services.otherReferenceSources.withLock { [sources = registry.referenceSources] in $0 = sources }
        registry.routes += BatchRoutes(kinds: registry.batchKinds).routes
        registry.routes.append(NameRoutes(kinds: registry.batchKinds).route)
        let feed = FeedRunner.install(in: &registry, erasure, services)
        if let testClock {
            registry.routes += testClock.routes(feed: feed)
            registry.essentialTasks.append(testClock.run)
        }
        registry.routes.append(OpenAPIDocument.route(describing: registry.routes, registry.sockets))
        services.health.register(services.nodeClocks.check)
        registry.backgroundTasks.append { [kinds = registry.jobs] in await services.jobDispatcher.run(kinds, services) }
        registry.essentialTasks += [
            services.hub.exchangeSignals,
            services.followDatabase,
            { await services.nodeClocks.run(on: services.scheduler) },
            { await services.rightsRelay.run(on: services.scheduler) { services.hasDatabase } },
            {
                let client = services.cluster.client(forChannel: "events").onReservedConnections()
                await services.hub.followConversations(client, services.failures)
            },
        ]
        services.health.register(.overload(of: services.admission))
        BacklogChecks(registry, services).register()
        return registry
    }

    private func listen(_ registry: Registry, _ services: Services) async throws {
        let resources = ServerResources(https: https, keys: services.cluster.keySet, logger: logger)
        services.metrics.register { resources.metrics }
        async let _: Void = resources.watcher.run()
        try await AppServer.run(registry, services: services, resources: resources, logger: logger)
    }
}
