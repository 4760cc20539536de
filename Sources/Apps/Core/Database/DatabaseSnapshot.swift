/// A consistent view of the database. While this value lives, any connection can read the view by its name.
package struct DatabaseSnapshot: Sendable {
    package let name: String
    /// Its open transaction retains the snapshot, and ends when the connection is released.
    private let connection: Connection

    /// - Parameter tables: those that will be read. The schema can have others, which the role may not lock.
    package init(of tables: [String], in database: Database) async throws {
        connection = Connection(to: database.primary, role: .dedicated)
        name = try await connection.perform(opening: true) {
            try $0.execute("BEGIN ISOLATION LEVEL REPEATABLE READ")
            // Readers page by physical position, so migrations and VACUUM FULL must not rewrite a table meanwhile.
            try $0.execute("LOCK \(tables.joined(separator: ", ")) IN ACCESS SHARE MODE")
            return try $0.query("SELECT pg_export_snapshot() AS name")[0].get("name")
        }
    }

    package static func read<Result>(
        _ name: String, in database: Database, _ body: (Transaction) async throws -> Result
    ) async throws -> Result {
        guard name.allSatisfy({ $0.isHexDigit || $0 == "-" }) else {
            throw DatabaseError.unexpected("\(name) is not the name of a snapshot")
        }
        return try await database.transaction { transaction in
            try await transaction.run(
                "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ READ ONLY; SET TRANSACTION SNAPSHOT '\(name)'")
            return try await body(transaction)
        }
    }
}
