import AppCore
import Database
import Foundation
import PhoneSystems

/// Stores each user's chosen status, and the time of the web app's last report.
struct StaffStatusStore {
    struct Report: Decodable {
        let userID: String
        let status: ColleaguePresence
        let note: String?
        let seenAt: Date
    }

    let services: Services

    /// Records that the user is online, and returns the user's status.
    func heartbeat(of user: String) async throws -> OwnStatus {
        try await services.database.query(
            """
            INSERT INTO staff_status VALUES (\(user), 'available', NULL, \(services.now))
            ON CONFLICT (user_id) DO UPDATE SET seen_at = excluded.seen_at RETURNING *
            """)[0].decode()
    }

    func set(_ own: OwnStatus, of user: String) async throws {
        try await services.database.query(
            """
            INSERT INTO staff_status VALUES (\(user), \(own.status.rawValue), \(own.note), \(services.now))
            ON CONFLICT (user_id) DO UPDATE
            SET status = excluded.status, note = excluded.note, seen_at = excluded.seen_at
            """)
    }

    /// Returns the reports by user.
    func reports(of users: [String]) async throws -> [String: Report] {
        let rows = try await services.database.query("SELECT * FROM staff_status WHERE user_id = ANY(\(users))")
        let reports = try rows.decodeReadable(Report.self, key: "user_id", services)
        return Dictionary(uniqueKeysWithValues: reports.map { ($0.userID, $0) })
    }

    func delete(_ user: String, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM staff_status WHERE user_id = \(user)")
    }
}
