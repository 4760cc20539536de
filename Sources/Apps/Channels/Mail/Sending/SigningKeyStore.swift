import AppCore
import Database

/// The DKIM keys, by the id of their sending domain.
struct SigningKeyStore {
    struct Key: Decodable {
        let domain: String
        let selector: String
        /// The encrypted private key.
        let key: String
        /// The value of the DNS record.
        let record: String
    }

    let database: any SQLExecutor

    func record(of id: String) async throws -> String? {
        try await database.query("SELECT record FROM mail_keys WHERE id = \(id)").first?.get("record")
    }

    /// Returns the key of the host, or of its closest parent domain that has one.
    func key(covering host: String) async throws -> Key? {
        try await database.query(
            "SELECT * FROM mail_keys WHERE \("." + host) LIKE '%.' || domain ORDER BY length(domain) DESC LIMIT 1"
        ).first?.decode(Key.self)
    }

    /// Returns false if the domain already has a key.
    func add(_ key: Key, id: String) async throws -> Bool {
        try await !database.query(
            """
            INSERT INTO mail_keys VALUES (\(id), \(key.domain), \(key.selector), \(key.key), \(key.record))
            ON CONFLICT DO NOTHING RETURNING 1
            """
        ).isEmpty
    }

    func delete(_ id: String) async throws {
        try await database.query("DELETE FROM mail_keys WHERE id = \(id)")
    }
}
