import Database
import Foundation

/// Data that is erased by a conversation's addresses, which the customer's profile can lack.
package protocol ConversationAddressData: PersonalData {
    /// Its name in ``DoubtfulErasures``. It is stored, and must not change.
    var kind: String { get }
    /// Runs for all features before any erases the conversation itself.
    func addresses(of conversation: String, in transaction: Transaction) async throws -> [String]
    /// Deletes what had arrived by this time, unless a customer with the address is held. It must be safe to repeat.
    func erase(address: String, receivedBy time: Date, in transaction: Transaction) async throws
    /// Returns a query with the column `time`, and a row for everything that an erasure could delete.
    func arrivals(under address: String) -> SQL
}

extension Services {
    var conversationAddressData: [any ConversationAddressData] {
        personalData.compactMap { $0 as? any ConversationAddressData }
    }
}
