import AppCore
import Database
import Foundation
import JSONDocuments

/// Stores the result of each phone system's last sync.
struct SyncResultStore {
    let services: Services

    func last(of id: String) async throws -> PhoneSystemSync {
        try await services.database.query("SELECT result FROM phone_system_syncs WHERE system = \(id)").first?.json(
            "result") ?? PhoneSystemSync()
    }

    func hasResult(of id: String, after time: Date, in transaction: Transaction) async throws -> Bool {
        try await !transaction.query(
            "SELECT FROM phone_system_syncs WHERE system = \(id) AND (result->>'syncedAt')::timestamptz > \(time)"
        ).isEmpty
    }

    func save(_ result: PhoneSystemSync, of id: String, in transaction: Transaction) async throws {
        try await transaction.query(
            """
            INSERT INTO phone_system_syncs VALUES (\(id), \(try result.json().encodedText)) ON CONFLICT (system)
            DO UPDATE SET result = excluded.result
            """)
    }
}
