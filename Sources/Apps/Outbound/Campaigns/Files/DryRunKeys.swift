import Database

/// The keys that a dry run has read. It finds repeated rows in constant memory, and locks no row of a list.
struct DryRunKeys {
    private let transaction: Transaction

    init(in transaction: Transaction) async throws {
        self.transaction = transaction
        try await transaction.run(
            #"CREATE TEMP TABLE dry_run_keys (key text COLLATE "C" PRIMARY KEY, addresses text) ON COMMIT DROP"#)
    }

    /// Returns those that are new.
    /// - Parameter addresses: those of each key's contact, if it has any.
    func insert(_ keys: [String], addresses: [[String]] = []) async throws -> Set<String> {
        let rows = try await transaction.query(
            """
            INSERT INTO dry_run_keys
            SELECT * FROM unnest(\(keys)::text[], \(addresses.map { $0.joined(separator: " ") })::text[])
            ON CONFLICT DO NOTHING RETURNING key
            """)
        return Set(try rows.map { try $0.get("key") })
    }

    /// Returns a query for ``RepeatedAddresses``, with the list as the import would leave it.
    func merged(into list: String) -> SQL {
        """
        SELECT key, string_to_array(addresses, ' ') COLLATE "C" AS addresses, true AS is_new FROM dry_run_keys
        UNION ALL SELECT key, addresses, false FROM contacts
        WHERE list = \(list) AND NOT EXISTS (SELECT FROM dry_run_keys WHERE dry_run_keys.key = contacts.key)
        """
    }
}
