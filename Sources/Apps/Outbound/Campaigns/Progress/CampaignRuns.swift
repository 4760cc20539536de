import Alerts
import AppCore
import Database
import Foundation

/// Which campaigns are switched on, and what holds them up.
package struct CampaignRuns: Sendable {
    /// The calls in a row that have gone wrong, on all voice machines together.
    package enum Streak: String {
        case failures = "failure_streak"
        case abandons = "abandon_streak"
    }

    /// A problem's alert is resolved once it has not recurred for this long.
    private static let quietTime: TimeInterval = 20

    private let services: Services

    package init(_ services: Services) { self.services = services }

    private var isFree: SQL { "NOT is_complete AND (hold_until IS NULL OR hold_until <= \(services.now))" }

    /// Returns the running campaigns that no problem holds up.
    package func active() async throws -> [String] {
        let rows = try await services.database.query("SELECT campaign FROM campaign_runs WHERE \(sql: isFree)")
        // After a failover, it takes a moment to know whether opt-outs are lost.
        guard !rows.isEmpty, try await !DatabaseRollbacks(services).isRepairPending() else { return [] }
        return try rows.map { try $0.get("campaign") }
    }

    package func isRunning(_ id: String, in database: some SQLExecutor) async throws -> Bool {
        try await !database.query("SELECT FROM campaign_runs WHERE campaign = \(id) AND NOT is_complete").isEmpty
    }

    func start(_ id: String, in transaction: Transaction) async throws {
        try await transaction.query(
            """
            INSERT INTO campaign_cursors (campaign, position, round_began) VALUES (\(id), 0, \(services.now))
            ON CONFLICT DO NOTHING
            """)
        try await transaction.query(
            """
            INSERT INTO campaign_runs VALUES (\(id))
            ON CONFLICT (campaign) DO UPDATE SET is_complete = false, hold_until = \(services.now)
            """
        )
        try await CampaignJob.wake(id, services, in: transaction)
        try await checkReferences(of: id, in: transaction)
    }

    func stop(_ id: String, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM campaign_runs WHERE campaign = \(id)")
        try await AlertInbox(services).resolve(Self.alertKey(id), in: transaction)
        try await checkReferences(of: id, in: transaction)
    }

    /// Lets a completed campaign go on, because a rule has scheduled another attempt.
    func reopen(_ id: String, in transaction: Transaction) async throws {
        try await transaction.query("UPDATE campaign_runs SET is_complete = false WHERE campaign = \(id)")
        try await CampaignJob.wake(id, services, in: transaction)
    }

    /// Returns the time from which the sending rate allows the next message.
    package func nextSend(of id: String) async throws -> Date? {
        try await services.database.query("SELECT next_send_at FROM campaign_runs WHERE campaign = \(id)").first?
            .optional("next_send_at")
    }

    package func setNextSend(of id: String, to time: Date, in transaction: Transaction) async throws {
        try await transaction.query("UPDATE campaign_runs SET next_send_at = \(time) WHERE campaign = \(id)")
    }

    /// Stores the dialer's view for the dashboard.
    package func show(_ id: String, pacing: String?, agents: Int, idle: Int) async throws {
        try await services.database.query(
            """
            UPDATE campaign_runs SET pacing = \(pacing), agents = \(agents), idle_agents = \(idle)
            WHERE campaign = \(id) AND (pacing, agents, idle_agents) IS DISTINCT FROM (\(pacing), \(agents), \(idle))
            """)
    }

    /// Extends or ends a streak, and returns its length.
    package func count(isBad: Bool, in streak: Streak, of id: String) async throws -> Int {
        let column: SQL = "\(identifier: streak.rawValue)"
        return try await services.database.query(
            """
            UPDATE campaign_runs SET \(sql: column) = CASE WHEN \(isBad) THEN \(sql: column) + 1 ELSE 0 END
            WHERE campaign = \(id) AND (\(isBad) OR \(sql: column) > 0) RETURNING \(sql: column) AS length
            """
        ).first?.get("length") ?? 0
    }

    /// Starts no attempt for a while, and raises an alert.
    package func hold(_ id: String, seconds: TimeInterval, because problem: String) async throws {
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                """
                UPDATE campaign_runs SET problem = \(problem), hold_until = \(services.now + seconds)
                WHERE campaign = \(id) RETURNING 1
                """
            )
            guard !rows.isEmpty,
                let campaign = try await ConfigurationStore<Campaign>(services).document(id, in: transaction)
            else { return }
            let alert = Alert(
                key: Self.alertKey(id), severity: .critical, title: "The campaign \(campaign.name) is held up",
                detail: problem,
                link: "/outbound/campaigns/\(id)", audience: .permission(.runCampaigns, division: campaign.division))
            try await AlertInbox(services).raise(alert, in: transaction)
        }
    }

    /// Returns whether the campaign may start attempts, or nil if it is off. Ends a problem that has passed.
    func isActive(_ id: String) async throws -> Bool? {
        let rows = try await services.database.query(
            """
            SELECT \(sql: isFree) AS is_free,
                problem IS NOT NULL AND hold_until < \(services.now - Self.quietTime) AS has_passed
            FROM campaign_runs WHERE campaign = \(id) AND NOT is_complete
            """)
        if try rows.first?.get("has_passed") == true { try await update(id, "problem = NULL", if: "true") }
        return try rows.first?.get("is_free")
    }

    func completeIfDone(_ plan: CampaignPlan) async throws {
        let isOver = services.now >= plan.campaign.schedule.endsAt ?? .distantFuture
        guard isOver || !plan.campaign.alwaysRunning else { return }
        let isEmpty: SQL = """
            NOT \(sql: ContactQueue(campaign: plan.id).isBehind(plan.campaign.list)) AND NOT EXISTS (
                SELECT FROM campaign_contacts
                WHERE campaign = \(plan.id) AND state IN ('ready', 'waiting', 'inProgress'))
            """
        let condition: SQL = isOver ? "true" : isEmpty
        guard try await !services.database.query("SELECT WHERE \(sql: condition)").isEmpty else { return }
        try await update(plan.id, "is_complete = true, problem = NULL", if: condition)
        try await services.database.transaction { try await checkReferences(of: plan.id, in: $0) }
    }

    private func update(_ id: String, _ change: SQL, if condition: SQL) async throws {
        try await services.database.transaction { transaction in
            // The lock comes first, so that the condition sees a rule that has just reopened the campaign.
            try await transaction.query("SELECT FROM campaign_runs WHERE campaign = \(id) FOR UPDATE")
            try await transaction.query(
                "UPDATE campaign_runs SET \(sql: change) WHERE campaign = \(id) AND \(sql: condition)")
            try await AlertInbox(services).resolve(Self.alertKey(id), in: transaction)
        }
    }

    /// A broken reference raises an alert only while the campaign runs.
    private func checkReferences(of id: String, in transaction: Transaction) async throws {
        try await services.changeGuard?.didChange(Campaign.info.path, id, isNew: false, services, in: transaction)
    }

    private static func alertKey(_ id: String) -> String { "campaigns/\(id)" }
}

extension Campaign {
    package static func isIdle(_ id: String, _ services: Services) async throws -> Bool {
        try await !CampaignRuns(services).isRunning(id, in: services.database)
    }
}
