import AppCore
import Database
import TandemSDK

/// Erases and exports the index. The audit holds only ids, and outlasts erasures.
struct SearchData: PersonalData {
    let services: Services

    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT conversation FROM search_conversations WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        try await IndexQueue(services, in: transaction).remove(conversations)
        try await IndexStore(services, in: transaction).delete(conversations)
    }

    /// A conversation that remains, such as one that only claimed the customer, is indexed again without the name.
    func erase(customers: [String], in transaction: Transaction) async throws {
        let conversations = try await IndexQueue(services, in: transaction).add(ofCustomers: customers)
        try await IndexStore(services, in: transaction).delete(conversations)
    }

    func redact(_ redactions: [Redaction], of conversation: String, in transaction: Transaction) async throws {
        try await ConversationSearch.didChangeText(of: conversation, isRemoved: true, services, in: transaction)
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "searchedTexts": """
            SELECT json_build_object('conversation', conversation, 'subject', subject, 'passages', passages) AS item
            FROM search_conversations WHERE conversation = ANY(\(conversations)) ORDER BY sort_key LIMIT \(limit)
            """
        ]
    }
}
