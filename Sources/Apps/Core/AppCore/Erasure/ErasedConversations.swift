import Database

/// The ids of erased conversations. They stop a late write, such as a note during wrap-up, from outliving the erasure.
package enum ErasedConversations {
    static let schema = "CREATE TABLE erased_conversations (conversation text PRIMARY KEY)"

    /// Refuses an erased conversation with 409. Otherwise its erasure waits until the transaction ends.
    package static func refuse(_ conversation: String, in transaction: Transaction) async throws {
        guard try await !contains(conversation, in: transaction) else {
            throw Problem.conflict("This conversation was erased with its customer. Nothing can be added to it.")
        }
    }

    /// If it returns false, the conversation's erasure waits until the transaction ends.
    static func contains(_ conversation: String, in transaction: Transaction) async throws -> Bool {
        try await lock(conversation, in: transaction)
        return try await !among([conversation], in: transaction).isEmpty
    }

    /// Returns those that are erased. The caller must hold a lock that its feature's erasure also takes.
    package static func among(_ conversations: [String], in transaction: Transaction) async throws -> Set<String> {
        let rows = try await transaction.query(
            "SELECT conversation FROM erased_conversations WHERE conversation = ANY(\(conversations))")
        return Set(try rows.map { try $0.get("conversation") })
    }

    static func add(_ conversations: [String], in transaction: Transaction) async throws {
        guard !conversations.isEmpty else { return }
        for conversation in conversations { try await lock(conversation, in: transaction) }
        try await insert(conversations, in: transaction)
    }

    /// Takes no locks, so only a transaction whose tables no other can see may call it directly.
    static func insert(_ conversations: [String], in transaction: Transaction) async throws {
        try await transaction.query(
            "INSERT INTO erased_conversations SELECT unnest(\(conversations)::text[]) ON CONFLICT DO NOTHING")
    }

    /// Frees the ids of deleted conversations, which the same `externalId` would produce again.
    static func remove(_ conversations: [String], in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM erased_conversations WHERE conversation = ANY(\(conversations))")
    }

    private static func lock(_ conversation: String, in transaction: Transaction) async throws {
        try await transaction.lock("erasure \(conversation)")
    }
}
