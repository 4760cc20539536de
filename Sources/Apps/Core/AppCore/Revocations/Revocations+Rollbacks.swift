import Database
import Foundation

/// Applies the lost decisions after a restore or a failover.
extension Revocations {
    /// The name under which a restore receives the key file's batches.
    private static let uploadName = "sealed_revocations"
    private static let waitLimit = Duration.seconds(10)
    private static let attemptLimit = Duration.seconds(2)
    private static let waitInterval = Duration.milliseconds(100)

    /// Returns once no lost decision waits to be applied. Call it before granting access or deleting data.
    /// - Throws: `DatabaseError.unavailable` after ten seconds.
    package func awaitLost() async throws {
        let deadline = ContinuousClock.now + Self.waitLimit
        while try await DatabaseRollbacks(services).awaitsRevocations() {
            guard .now < deadline else {
                throw DatabaseError.unavailable("it may have lost revocations, which the cluster has yet to supply")
            }
            // The repair job does this too, and reports failures, but it may be busy.
            _ = try? await withTimeLimit(Self.attemptLimit) { try await catchUp() }
            try await Task.sleep(for: Self.waitInterval)
        }
    }

    /// Applies the decisions that the cluster has and the database has lost. One of them confirms a suspected loss.
    package func catchUp() async throws {
        let rollbacks = DatabaseRollbacks(services)
        for rollback in try await rollbacks.awaitingRevocations() {
            try await mergeFromCluster(since: rollback.start, in: services.database)
            let hasChanged = try await services.database.transaction { transaction in
                try await transaction.lock("lost revocations")
                let findings = try await reapplyLost(in: transaction)
                if !findings.isEmpty {
                    try await rollbacks.record(.lostWrites, id: rollback.id, since: rollback.since, in: transaction)
                    try await services.hub.publish(Restores.signal, onCommitOf: transaction)
                }
                try await rollbacks.didApplyRevocations(findings, after: rollback.id, in: transaction)
                return !findings.isEmpty
            }
            if hasChanged { Restores.discardCopies(services) }
        }
    }

    /// Adds the entries of the database that is about to be replaced to the uploaded ones, with their addresses.
    func keepForRestore(in transaction: Transaction) async throws {
        var cursor = ""
        var number = 0
        while let page = try await page(after: cursor, in: transaction) {
            cursor = page.cursor
            number -= 1
            try await transaction.query(
                "INSERT INTO restore_batches SELECT id, \(number), \(Self.uploadName), \(page.sealed) FROM restores")
        }
    }

    /// Applies the decisions since a backup to its rows, before they are served.
    /// - Parameter fingerprint: that of the backup.
    func applyToRestored(
        since time: Date, fingerprint: String?, in transaction: Transaction
    ) async throws -> [RepairFinding] {
        var isReadable = true
        for row in try await transaction.query(
            "SELECT number FROM restore_batches WHERE table_name = \(Self.uploadName)")
        {
            let sealed: String = try await transaction.query(
                "SELECT content FROM restore_batches WHERE number = \(row.get("number", as: Int.self))")[0].get(
                    "content")
            if try await !merge(sealed, isFromCluster: false, fingerprint: fingerprint, in: transaction) {
                isReadable = false
            }
        }
        try await mergeFromCluster(since: time - DatabaseRollback.margin, fingerprint: fingerprint, in: transaction)
        let unreadable = RepairFinding(
            .needsAttention,
            "Some revocations in the key file were written under another keys.secret. Check the users and opt-outs.")
        return try await reapplyLost(in: transaction) + (isReadable ? [] : [unreadable])
    }

    private func mergeFromCluster(
        since time: Date, fingerprint: String? = nil, in database: any SQLExecutor
    ) async throws {
        var cursor: String?
        repeat {
            let page = try await services.revocationClient.ifPresent { [cursor] in
                try await $0.revocations(from: time, after: cursor)
            }
            for item in page?.items ?? [] {
                try await merge(item.sealed, isFromCluster: true, fingerprint: fingerprint, in: database)
            }
            cursor = page?.nextCursor
        } while cursor != nil
    }
}
