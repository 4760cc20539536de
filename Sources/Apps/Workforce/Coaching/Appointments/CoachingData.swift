import AppCore
import Database

/// Appointments are about employees. An erasure removes only their links to the conversations.
struct CoachingData: PersonalData {
    func conversations(after cursor: String, limit: Int) -> SQL {
        """
        SELECT DISTINCT conversation FROM coaching_appointments, unnest(conversations) AS conversation
        WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)
        """
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        try await transaction.query(
            """
            UPDATE coaching_appointments SET conversations = ARRAY(SELECT unnest(conversations) EXCEPT
            SELECT unnest(\(conversations)::text[])) WHERE conversations && \(conversations)::text[]
            """
        )
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> { [:] }
}
