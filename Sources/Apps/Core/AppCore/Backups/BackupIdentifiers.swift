import Database
import TandemSDK

/// Adds to a backup which customer has each address in it, so that a restore can apply later erasures by address.
///
/// The rows come from the cluster, after those of the database. The table holds them only during a restore. Identifiers
/// that the backup does not contain anyway are left out, because its file is not encrypted.
struct BackupIdentifiers {
    static let schema = """
        CREATE TABLE backup_identifiers (customer text NOT NULL, identifier text NOT NULL);
        CREATE INDEX ON backup_identifiers (customer);
        """
    /// The prefixes of cursors. Erased customers come last, so one who is erased meanwhile is in either part.
    static let firstCursor = "customers-"
    private static let erasedCursor = "erased-"

    let services: Services

    /// Returns nil for the cursor of another table.
    func page(after cursor: String, in snapshot: Transaction) async throws -> BackupRows? {
        guard let part = [Self.firstCursor, Self.erasedCursor].first(where: { cursor.hasPrefix($0) }) else {
            return nil
        }
        let position: String? = cursor == part ? nil : String(cursor.dropFirst(part.count))
        if part == Self.erasedCursor {
            let page = try await ErasedIdentifiers(services).page(after: position)
            let customers = (page?.items ?? []).map { ($0.id, $0.identifiers) }
            return try await rows(of: customers, next: page?.nextCursor.map { part + $0 }, in: snapshot)
        }
        do {
            let page = try await services.erasureClient.customerRecords(after: position)
            let next: String = page.nextCursor.map { part + $0 } ?? Self.erasedCursor
            return try await rows(of: page.items.map { ($0.id, $0.identifiers) }, next: next, in: snapshot)
        } catch TandemError.refused(let problem) where problem.isBelowVersionFloor {
            return try await rows(of: [], next: nil, in: snapshot)
        }
    }

    /// Erases by the identifiers of the customers whom the restored cluster lacks, and empties the table.
    func eraseUnknownCustomers(in transaction: Transaction) async throws {
        var page = [""]
        while let cursor = page.last {
            page = try await transaction.query(
                "SELECT DISTINCT customer FROM backup_identifiers WHERE customer > \(cursor) ORDER BY 1 LIMIT \(CustomerRecord.batchLimit)"
            ).map { try $0.get("customer") }
            let known = try await services.erasureClient.customerRecords(page).map(\.id)
            let rows = try await transaction.query(
                "SELECT identifier FROM backup_identifiers WHERE customer = ANY(\(page)) AND customer <> ALL(\(known))")
            try await ErasedIdentifiers(services).erase(rows.map { try $0.get("identifier") }, in: transaction)
        }
        try await transaction.query("TRUNCATE backup_identifiers")
    }

    private func rows(
        of customers: [(id: String, identifiers: [String])], next: String?, in snapshot: Transaction
    ) async throws -> BackupRows {
        var pairs: [(customer: String, identifier: String)] = customers.flatMap { customer in
            ErasedIdentifiers.spellings(of: customer.identifiers).map { (customer.id, $0) }
        }
        // The planner overestimates the matches in arrays, and would scan a table for each identifier.
        try await snapshot.query("SET LOCAL enable_seqscan = off")
        var stored: Set<String> = []
        for data in services.addressKeyedData where !pairs.isEmpty {
            stored.formUnion(try await data.stored(among: pairs.map(\.identifier), in: snapshot))
        }
        pairs.removeAll { !stored.contains($0.identifier) }
        let row = try await snapshot.query(
            """
            SELECT array_agg(pair::text) AS content
            FROM unnest(\(pairs.map(\.customer))::text[], \(pairs.map(\.identifier))::text[]) AS pair
            """)[0]
        return BackupRows(table: "backup_identifiers", content: try row.optional("content"), nextCursor: next)
    }
}
