import Database
import Foundation

extension Services {
    /// Receives an update at each check that finds no database.
    private static let outageTopic = "outage"
    private static let outageCheckInterval = Duration.milliseconds(250)

    /// Whether PostgreSQL accepts writes and has this release's tables.
    package var hasDatabase: Bool { !database.awaitsMigration && !database.isAway }

    /// When this instance was last without the database. Timeouts must not count an outage as a customer's silence.
    package var lastOutage: Date { hasDatabase ? outageSeenAt.withLock { $0 } : now }

    /// Like ``lastOutage``, but assumes an outage before this instance started.
    package var availableSince: Date { max(lastOutage, servingSince.withLock { $0 }) }

    /// Signals each change of ``hasDatabase`` to this instance until the task is cancelled.
    @Sendable func followDatabase() async {
        servingSince.withLock { $0 = now }
        var hadDatabase = hasDatabase
        await scheduler.loop("outages", every: Self.outageCheckInterval).run {
            if hasDatabase != hadDatabase {
                hadDatabase.toggle()
                hub.deliver(.signal(Signal("changed", on: Hub.databaseTopic)), to: Hub.databaseTopic)
            }
            if !hadDatabase {
                outageSeenAt.withLock { $0 = now }
                hub.deliver(.reset, to: Self.outageTopic)
            }
        }
    }

    /// Runs work that has a fallback, without waiting for the timeouts of a database that does not respond.
    /// - Parameter body: is never cancelled, so it can still take effect after this has thrown.
    /// - Throws: `DatabaseError.unavailable` as soon as an outage is known.
    package func failingFast<Value: Sendable>(
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        let outage = DatabaseError.unavailable("it does not accept writes")
        guard hasDatabase else { throw outage }
        let (results, sink) = AsyncStream.makeStream(of: Result<Value, any Error>.self)
        Task {
            do { sink.yield(.success(try await body())) } catch { sink.yield(.failure(error)) }
        }
        let watch = hub.subscribe(to: Self.outageTopic) { [self] _ in
            if !hasDatabase { sink.yield(.failure(outage)) }
        }
        defer { withExtendedLifetime(watch) {} }
        guard let result = await results.first(where: { _ in true }) else { throw CancellationError() }
        return try result.get()
    }

    /// Works like ``failingFast(_:)``, but returns nil in an outage.
    package func ifDatabaseAvailable<Value: Sendable>(
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value? {
        do {
            return try await failingFast(body)
        } catch DatabaseError.unavailable {
            return nil
        }
    }
}
