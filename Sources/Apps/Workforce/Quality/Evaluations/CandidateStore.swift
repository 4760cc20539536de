import AppCore
import Database
import Foundation

/// The table `evaluation_candidates`: the interactions from which a policy's quota is drawn.
struct CandidateStore {
    struct Candidate: Decodable {
        let interaction: Int
        let agent: String
        let isDrawn: Bool
        /// Candidates with the same pool share one quota.
        let pool: String
    }

    let services: Services
    let database: any SQLExecutor

    init(_ services: Services, in transaction: Transaction? = nil) {
        self.services = services
        database = transaction ?? services.database
    }

    func add(_ interaction: Int, of agent: String, to selection: Quotas.Selection, periodEnd: Date) async throws {
        let pool = selection.isCalibration ? "" : agent
        try await database.query(
            """
            INSERT INTO evaluation_candidates
            VALUES (\(selection.policy), \(selection.isCalibration), \(interaction), \(pool), \(periodEnd), \(agent))
            """
        )
    }

    /// Returns the drawn candidates, and then the others in random order.
    func drawOrder(of selection: Quotas.Selection, endingAfter start: Date, until end: Date) async throws -> [Candidate]
    {
        try await database.query(
            """
            SELECT interaction, agent, is_drawn, pool || period_end AS pool FROM evaluation_candidates
            WHERE \(sql: isIn(selection)) AND period_end <= \(end) AND period_end > \(start)
            ORDER BY is_drawn DESC, random()
            """
        ).decode()
    }

    func markDrawn(_ interaction: Int, in selection: Quotas.Selection) async throws {
        try await database.query(
            """
            UPDATE evaluation_candidates SET is_drawn = true
            WHERE \(sql: isIn(selection)) AND interaction = \(interaction)
            """
        )
    }

    func nextPeriodEnd(of policy: String, after time: Date) async throws -> Date? {
        try await database.query(
            "SELECT min(period_end) FROM evaluation_candidates WHERE policy = \(policy) AND period_end > \(time)")[0]
            .optional("min")
    }

    func delete(of policy: String, endedBy time: Date) async throws {
        try await database.query("DELETE FROM evaluation_candidates WHERE policy = \(policy) AND period_end <= \(time)")
    }

    func deleteAll(of policy: String) async throws {
        try await database.query("DELETE FROM evaluation_candidates WHERE policy = \(policy)")
    }

    func deleteUndrawn(interaction: Int) async throws {
        try await database.query(
            "DELETE FROM evaluation_candidates WHERE interaction = \(interaction) AND NOT is_drawn")
    }

    private func isIn(_ selection: Quotas.Selection) -> SQL {
        "policy = \(selection.policy) AND is_calibration = \(selection.isCalibration)"
    }
}
