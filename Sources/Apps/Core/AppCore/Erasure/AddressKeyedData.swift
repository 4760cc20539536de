import Database
import Foundation

/// Personal data that is also stored by phone number, email address or another identifier, without a customer's id.
package protocol AddressKeyedData: PersonalData {
    /// Returns a query with the column `identifier`: all under which anything is stored. A restore erases by these.
    func storedIdentifiers(in transaction: Transaction) async throws -> SQL
    /// Returns the spelling that ``storedIdentifiers(in:)`` has for one of the cluster's, if it can differ.
    func storedSpelling(of identifier: String) -> String?
    /// Deletes what is stored under the identifiers of erased customers. It must be safe to repeat.
    /// - Parameter time: that of the erasure. Later input comes from a new customer, and stays.
    func erase(identifiers: [String], receivedBy time: Date, in transaction: Transaction) async throws
    /// Returns the lists of a customer's export that depend on the identifiers.
    func export(_ subject: DataSubject, limit: Int) async throws -> KeyValuePairs<String, SQL>
}

extension AddressKeyedData {
    package func storedSpelling(of identifier: String) -> String? { nil }
    package func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> { [:] }
}

extension Services {
    var addressKeyedData: [any AddressKeyedData] { personalData.compactMap { $0 as? any AddressKeyedData } }

    /// Adds the features' spellings to the cluster's.
    package func withStoredSpellings(_ identifiers: [String]) -> [String] {
        Set(identifiers + addressKeyedData.flatMap { identifiers.compactMap($0.storedSpelling) }).sorted()
    }
}
