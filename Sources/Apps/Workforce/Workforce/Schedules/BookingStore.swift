import AppCore
import Database
import Foundation

/// The table `bookings`: the appointments that lie over agents' shifts.
struct BookingStore {
    struct Booking: Decodable {
        let agent: String
        let startsAt: Date
        let endsAt: Date
        let title: String
        let link: String
    }

    let database: any SQLExecutor

    func bookings(of agents: [String], startingIn period: Range<Date>, except source: String?) async throws -> [Booking]
    {
        try await database.query(
            """
            SELECT * FROM bookings WHERE source <> \(source ?? "") AND agent = ANY(\(agents))
                AND starts_at >= \(period.lowerBound) AND starts_at < \(period.upperBound)
            """
        ).decode()
    }

    func add(_ period: Range<Date>, for agents: [String], source: String, title: String, link: String) async throws {
        try await database.query(
            """
            INSERT INTO bookings SELECT \(source), unnest(\(agents)::text[]), \(period.lowerBound),
                \(period.upperBound), \(title), \(link)
            """
        )
    }

    func delete(source: String) async throws {
        try await database.query("DELETE FROM bookings WHERE source = \(source)")
    }

    func deleteAll(of agent: String) async throws {
        try await database.query("DELETE FROM bookings WHERE agent = \(agent)")
    }
}
