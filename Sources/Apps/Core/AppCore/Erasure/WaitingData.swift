import Database
import Foundation

/// Messages or tasks that were accepted but are not routed yet, so that no conversation leads to them.
package protocol WaitingData: AddressKeyedData {
    /// Deletes what erased customers had sent. Later input comes from a new customer, and must be routed.
    func eraseWaiting(from identifiers: [String], receivedBy time: Date, in transaction: Transaction) async throws
    /// Whether input that was received after this time has joined the conversation, or is about to.
    func hasInput(for conversation: String, after time: Date) async throws -> Bool
}

extension WaitingData {
    package func erase(identifiers: [String], receivedBy time: Date, in transaction: Transaction) async throws {}
    package func hasInput(for conversation: String, after time: Date) async throws -> Bool { false }
}
