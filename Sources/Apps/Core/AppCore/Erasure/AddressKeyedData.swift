import Database

/// Personal data that is also stored by phone number, email address or another identifier, without a customer's id.
package protocol AddressKeyedData: PersonalData {
    /// Returns those of the identifiers under which anything is stored.
    func stored(among identifiers: [String], in transaction: Transaction) async throws -> [String]
    /// Deletes what is stored under the identifiers of erased customers. It must be safe to repeat.
    func erase(identifiers: [String], in transaction: Transaction) async throws
    /// Returns the lists of a customer's export that depend on the identifiers.
    func export(_ subject: DataSubject, limit: Int) async throws -> KeyValuePairs<String, SQL>
}

extension AddressKeyedData {
    package func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> { [:] }
}

extension Transaction {
    /// Returns the identifiers for which a condition holds. The condition refers to each as `identifier`.
    package func identifiers(among identifiers: [String], where condition: SQL) async throws -> [String] {
        try await query("SELECT identifier FROM unnest(\(identifiers)::text[]) AS identifier WHERE \(sql: condition)")
            .map { try $0.get("identifier") }
    }
}

extension Services {
    var addressKeyedData: [any AddressKeyedData] {
        personalData.compactMap { $0 as? any AddressKeyedData }
    }
}
