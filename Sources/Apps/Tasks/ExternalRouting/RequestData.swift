import AppCore
import Database

/// Erases and exports requests and their callbacks, whose external ids lead to a customer's records.
struct RequestData: PersonalData {
    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT conversation FROM case_requests WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        // The lock waits for a refresh that is adding callbacks.
        try await transaction.query("SELECT FROM case_requests WHERE conversation = ANY(\(conversations)) FOR UPDATE")
        try await transaction.query(
            """
            WITH erased AS (DELETE FROM case_requests WHERE conversation = ANY(\(conversations)) RETURNING *)
            DELETE FROM case_callbacks WHERE (system, subject) IN (SELECT system, 'request/' || external_id FROM erased)
            """)
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "routingRequests": """
            SELECT request AS item FROM case_requests WHERE conversation = ANY(\(conversations))
            ORDER BY number LIMIT \(limit)
            """
        ]
    }
}
