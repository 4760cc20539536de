import Database
import Foundation

/// A kind of decision that neither a restore nor lost writes may undo, such as a withdrawn role or an opt-out.
///
/// ``Revocations`` store the newest state of each changed key, and copy it to the cluster and the key file.
package struct Revocable: Sendable {
    /// - Parameter lost: a query for the states that the tables lack, with the columns `key`, `state` and `address`.
    package typealias Reapply =
        @Sendable (_ lost: SQL, Services, Transaction) async throws -> [RepairFinding]

    /// One word. It never changes, and neither do the forms of keys and states, because key files hold them.
    let name: String
    let state: SQL
    let address: SQL
    let history: SQL?
    let reapply: Reapply

    /// - Parameters:
    ///   - state: a `jsonb` expression of `noted.key`; NULL if the row is gone. No erasure reaches it, so it must hold
    ///     no customer data.
    ///   - address: an expression of `noted.key`. It goes only to the key file, which is rewritten after an erasure.
    ///   - history: a query with the columns `key` and `time`, for the decisions of releases that did not note them.
    package init(
        _ name: String, state: SQL = "NULL", address: SQL = "NULL", history: SQL? = nil, reapply: @escaping Reapply
    ) {
        self.name = name
        self.state = state
        self.address = address
        self.history = history
        self.reapply = reapply
    }

    /// Records the present state of these keys. Call it after the change, in the same transaction.
    package func note(_ keys: [String], _ hub: Hub, in database: any SQLExecutor) async throws {
        guard !keys.isEmpty else { return }
        try await database.query(
            """
            INSERT INTO revocations AS old (kind, key, state, number)
            SELECT \(name)::text, noted.key, (\(sql: state))::jsonb, \(Revocations.number(at: hub.clock.now))::bigint
            FROM unnest(\(Set(keys).sorted())::text[]) AS noted (key)
            ON CONFLICT (kind, key) DO UPDATE SET state = excluded.state,
                number = greatest(excluded.number, old.number + 1), is_sent = false, is_lost = false, address = NULL
            """)
        guard let request = PendingReloads.current else {
            return try await hub.publish(RevocationSender.signal, onCommitOf: database)
        }
        request.addRevocation()
    }

    /// Runs a statement that returns a column `key`, and notes those keys.
    @discardableResult
    package func note(after statement: SQL, _ hub: Hub, in database: any SQLExecutor) async throws -> [String] {
        let keys: [String] = try await database.query(statement).map { try $0.get("key") }
        try await note(keys, hub, in: database)
        return keys
    }

    /// Counts the notes whose `state` meets a condition.
    package func count(where condition: SQL, since time: Date, in transaction: Transaction) async throws -> Int {
        try await transaction.query(
            """
            SELECT count(*) FROM revocations
            WHERE kind = \(name) AND number >= \(Revocations.number(at: time)) AND \(sql: condition)
            """)[0].get("count")
    }

    /// Deletes notes whose `state` meets a condition. A restore of an earlier backup then lacks their decisions.
    package func discard(where condition: SQL, before time: Date, in transaction: Transaction) async throws {
        try await transaction.query(
            """
            DELETE FROM revocations
            WHERE kind = \(name) AND number < \(Revocations.number(at: time)) AND \(sql: condition)
            """)
    }
}

/// A feature with ``Revocable`` decisions.
package protocol RevocationSource: Feature {
    /// In the order in which they are applied again.
    static var revocables: [Revocable] { get }
}

extension Transaction {
    /// Runs a statement of a ``Revocable/Reapply`` that can change many rows, and reports their number.
    /// - Parameter subject: the rows in the plural, as in "Opt-outs".
    package func mend(_ subject: String, with statement: SQL) async throws -> [RepairFinding] {
        let count: Int = try await query(
            "WITH changed AS (\(sql: statement) RETURNING 1) SELECT count(*) FROM changed",
            timeout: Revocations.bulkTime
        )[0].get("count")
        return count == 0 ? [] : [RepairFinding(.mended, "\(subject) of the lost period that apply again: \(count).")]
    }
}
