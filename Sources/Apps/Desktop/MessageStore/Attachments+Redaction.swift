import AppCore
import Cryptography
import Database

/// A redacted copy of a file gets a new id, because a store can keep overwritten content.
extension Attachments {
    /// Returns a file's content, or that of its replacement if a rollback has undone only the rows of that.
    package func replaceableContent(of id: String) async throws -> (content: [UInt8], isReplaced: Bool)? {
        if let content = try await services.files.get(id) { return (content, false) }
        return try await services.files.get(Self.successor(of: id)).map { ($0, true) }
    }

    /// Replaces a file in all its conversations, and returns the new id.
    package func replace(_ id: String, with content: [UInt8], in transaction: Transaction) async throws -> String {
        let new = Self.successor(of: id)
        try await transaction.query(
            """
            INSERT INTO files (id, owner, name, content_type, size, created_at)
            SELECT \(new), owner, name, content_type, \(content.count), created_at FROM files WHERE id = \(id)
            """)
        try await transaction.query("UPDATE conversation_files SET file = \(new) WHERE file = \(id)")
        try await services.files.put(content, key: new)
        try await deleteUnused(ids: [id], in: transaction)
        return new
    }

    /// It is the same in every attempt, so that a repetition leaves no content without a row.
    private static func successor(of id: String) -> String {
        Secrets.hex(Array(Secrets.sha256(Array(id.utf8)).prefix(16)))
    }
}
