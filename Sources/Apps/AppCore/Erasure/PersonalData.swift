import Database

/// The rows and files that one feature stores about customers, all reachable from the id of a conversation or customer.
package protocol PersonalData: Sendable {
    /// Returns a query with the column `conversation`: the next ids for which anything is stored, distinct and in order.
    func conversations(after cursor: String, limit: Int) -> SQL
    /// Deletes everything that is stored for these conversations. It must be safe to repeat after a rollback.
    func erase(_ conversations: [String], in transaction: Transaction) async throws
    /// Deletes the data of conversations whose retention period is over. By default it erases them.
    func expire(_ conversations: [String], in transaction: Transaction) async throws
    /// Returns the same data for the customer's export, as one query for each named list. Each has the JSON column `item`.
    func export(_ conversations: [String], limit: Int) async throws -> KeyValuePairs<String, SQL>

    /// Returns a query like that of `conversations`, with the column `customer`, or nil if backups hold no such rows.
    func customers(after cursor: String, limit: Int) -> SQL?
    /// Deletes everything that is stored under these customers' ids. It must be safe to repeat.
    func erase(customers: [String], in transaction: Transaction) async throws
    /// Returns the same data for the export of a customer, whose merged records have these ids.
    func export(customers: [String], limit: Int) -> KeyValuePairs<String, SQL>
    /// Returns the lists with data of people who have only claimed to be one of these customers.
    /// - Parameters:
    ///   - conversations: those of the export. They confirm the claims of the people in them.
    ///   - includesUnverified: whether the export also covers the other claims.
    func export(
        claimsTo customers: [String], confirmedBy conversations: [String], includesUnverified: Bool, limit: Int
    ) -> KeyValuePairs<String, SQL>
}

extension PersonalData {
    package func customers(after cursor: String, limit: Int) -> SQL? { nil }
    package func erase(customers: [String], in transaction: Transaction) async throws {}
    package func export(customers: [String], limit: Int) -> KeyValuePairs<String, SQL> { [:] }
    package func export(
        claimsTo customers: [String], confirmedBy conversations: [String], includesUnverified: Bool, limit: Int
    ) -> KeyValuePairs<String, SQL> { [:] }

    package func expire(_ conversations: [String], in transaction: Transaction) async throws {
        try await erase(conversations, in: transaction)
    }
}

/// A feature that stores people's data by their phone numbers and email addresses.
package protocol AddressKeyedFeature: Feature {
    /// Receives the identifiers of customers who were erased. It must be safe to repeat.
    static func erase(identifiers: [String], _ services: Services, in transaction: Transaction) async throws
}
