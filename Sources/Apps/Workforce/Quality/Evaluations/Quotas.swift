import Alerts
import AppCore
import Database
import Foundation

/// Assigns the evaluations and calibrations of policies.
///
/// With a count, the matching interactions are collected and drawn at the end of their period, so that each has the same chance.
struct Quotas: Sendable {
    struct Selection: Sendable {
        let policy: String
        let document: QualityPolicy
        let isCalibration: Bool
        let assignment: QualityPolicy.Assignment
        let evaluators: [Principal]
    }

    private static let jobName = "quality.draw"
    /// A later draw fills a quota that could not be met, for this long after its period.
    private static let keptPeriod: TimeInterval = 35 * 86_400

    let stores: QualityStores
    private var services: Services { stores.services }

    var job: JobKind {
        JobKind(Self.jobName, .atLeastOnce(attempts: 1_000), ownSlots: 1, timeLimit: 600, isInteractive: true) { job in
            let now = services.now
            try await draw(job.key, until: now)
            try await services.database.query(
                "DELETE FROM evaluation_candidates WHERE policy = \(job.key) AND period_end <= \(now - Self.keptPeriod)"
            )
            let next: Date? = try await services.database.query(
                "SELECT min(period_end) FROM evaluation_candidates WHERE policy = \(job.key) AND period_end > \(now)")[
                    0
                ]
                .optional("min")
            return next.map { .again(at: $0) } ?? .done
        }
    }

    func selections(of policy: QualityPolicy, id: String) async throws -> [Selection] {
        var selections: [Selection] = []
        for case (let isCalibration, let assignment?) in [(false, policy.evaluation), (true, policy.calibration)] {
            var evaluators: [Principal] = []
            for user in assignment.evaluators {
                if let principal = try await services.sessions.currentPrincipal(user) { evaluators.append(principal) }
            }
            selections.append(
                Selection(
                    policy: id, document: policy, isCalibration: isCalibration, assignment: assignment,
                    evaluators: evaluators))
        }
        return selections
    }

    func offer(
        _ interaction: QualityInteraction, of agent: String, to selection: Selection, in transaction: Transaction
    ) async throws {
        guard selection.assignment.count != nil else {
            _ = try await assign(interaction, of: agent, selection, in: transaction)
            return
        }
        var calendar = Calendar(identifier: .iso8601)
        calendar.timeZone = TimeZone(identifier: selection.document.timeZone) ?? .gmt
        let unit: Calendar.Component = [.day: .day, .week: .weekOfYear][selection.assignment.per] ?? .month
        guard let end = calendar.dateInterval(of: unit, for: interaction.endedAt)?.end else { return }
        let pool = selection.isCalibration ? "" : agent
        try await transaction.query(
            "INSERT INTO evaluation_candidates VALUES (\(selection.policy), \(selection.isCalibration), \(interaction.id), \(pool), \(end), \(agent))"
        )
        try await services.jobs.schedule(Self.jobName, key: selection.policy, at: end, in: transaction)
    }

    /// Fills the quotas of the periods that end by a time, and returns the number of assigned interactions.
    @discardableResult
    func draw(_ id: String, until time: Date) async throws -> Int {
        guard let policy = try await stores.policies.document(id, in: services.database), policy.enabled else {
            return 0
        }
        var assigned = 0
        for selection in try await selections(of: policy, id: id) {
            assigned += try await services.database.transaction { transaction in
                try await transaction.lock("quality-policies/\(id)")
                let isOwn: SQL = "policy = \(id) AND is_calibration = \(selection.isCalibration)"
                var (count, taken): (Int, [String: Int]) = (0, [:])
                // Those that were drawn come first, and use up their pool's quota.
                for row in try await transaction.query(
                    """
                    SELECT interaction, agent, is_drawn, pool || period_end AS pool FROM evaluation_candidates
                    WHERE \(sql: isOwn) AND period_end <= \(time) AND period_end > \(services.now - Self.keptPeriod) ORDER BY is_drawn DESC, random()
                    """)
                {
                    let (pool, id): (String, Int) = try (row.get("pool"), row.get("interaction"))
                    guard taken[pool, default: 0] < selection.assignment.count ?? .max else { continue }
                    if try !row.get("is_drawn", as: Bool.self) {
                        guard
                            let interaction = try await QualityInteraction.all(where: "id = \(id)", in: transaction)
                                .first,
                            try await assign(interaction, of: row.get("agent"), selection, in: transaction)
                        else { continue }
                        try await transaction.query(
                            "UPDATE evaluation_candidates SET is_drawn = true WHERE \(sql: isOwn) AND interaction = \(id)"
                        )
                        count += 1
                    }
                    taken[pool, default: 0] += 1
                }
                return count
            }
        }
        return assigned
    }

    /// An evaluation goes to the evaluator with the fewest open ones.
    private func assign(
        _ interaction: QualityInteraction, of agent: String, _ selection: Selection, in transaction: Transaction
    ) async throws -> Bool {
        var evaluators = selection.evaluators.filter { $0.mayEvaluate(interaction) }
        let version = try await EvaluationFormVersion.all(of: selection.assignment.form, in: transaction).first?.version
        guard let version, evaluators.count >= (selection.isCalibration ? 2 : 1) else {
            let alert = Alert(
                key: "quality-policies/\(selection.policy)", severity: .warning,
                title: "The policy \(selection.document.name) could not assign an interaction",
                detail: version == nil
                    ? "Its form is not published." : "Too few of its evaluators may evaluate the interaction.",
                link: "/quality/policies/\(selection.policy)",
                audience: .permission(.manageQuality, division: selection.document.division))
            try await AlertInbox(services).raise(alert, in: transaction)
            return false
        }
        if !selection.isCalibration {
            let least: String = try await transaction.query(
                """
                SELECT id FROM unnest(\(evaluators.map(\.id))::text[]) AS given (id)
                ORDER BY (SELECT count(*) FROM evaluations WHERE evaluator = given.id AND released_at IS NULL), random() LIMIT 1
                """)[0].get("id")
            evaluators.removeAll { $0.id != least }
        }
        let new = NewEvaluations(
            interaction: interaction, agent: agent, form: selection.assignment.form,
            version: version, policy: selection.policy,
            calibration: selection.isCalibration ? Signer.randomID() : "")
        try await AlertInbox(services).resolve("quality-policies/\(selection.policy)", in: transaction)
        return try await !new.assign(to: evaluators, by: nil, services, in: transaction).isEmpty
    }
}
