import Database

/// The rows and files that one feature stores about customers, all reachable from a conversation's id.
package protocol PersonalData: Sendable {
    /// Returns a query with the column `conversation`: the next ids for which anything is stored, distinct and in order.
    func conversations(after cursor: String, limit: Int) -> SQL
    /// Deletes everything that is stored for these conversations. It must be safe to repeat after a rollback.
    func erase(_ conversations: [String], in transaction: Transaction) async throws
    /// Deletes the data of conversations whose retention period is over. By default it erases them.
    func expire(_ conversations: [String], in transaction: Transaction) async throws
    /// Returns the same data for the customer's export, as one query for each named list. Each has the JSON column `item`.
    func export(_ conversations: [String], limit: Int) async throws -> KeyValuePairs<String, SQL>
}

extension PersonalData {
    package func expire(_ conversations: [String], in transaction: Transaction) async throws {
        try await erase(conversations, in: transaction)
    }
}
