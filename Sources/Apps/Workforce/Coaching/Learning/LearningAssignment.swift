import Alerts
import AppCore
import Database
import Foundation
import Planning
import Reporting

struct LearningAssignment: APIModel {
    static let rules = [
        "assignedBy": FieldRule(note: "Absent if the module's rule assigned it."),
        "score": FieldRule(note: "Of the last attempt, in percent."),
    ]
    static let dimension = ReportDimension("module", "Module", names: "learningModule", references: "learning-modules")

    let id: Int
    let module: String
    let moduleName: String
    let agent: String
    let agentName: String
    let assignedBy: String?
    let assignedAt: Date
    let due: LocalDate?
    let attempts: Int
    let score: Int?
    let completedAt: Date?

    static func all(where condition: SQL, in database: some SQLExecutor) async throws -> [Self] {
        try await database.query(
            "SELECT *, \(raw: dimension.label(of: "module")) AS title, \(raw: ReportDimension.agent.label(of: "agent")) AS name FROM learning_assignments WHERE \(sql: condition)"
        ).map {
            try Self(
                id: $0.get("id"), module: $0.get("module"), moduleName: $0.get("title"), agent: $0.get("agent"),
                agentName: $0.get("name"), assignedBy: $0.optional("assigned_by"),
                assignedAt: $0.get("began"), due: $0.optional("due"), attempts: $0.get("attempts"),
                score: $0.optional("score"), completedAt: $0.optional("completed_at"))
        }
    }

    /// Returns the new assignments. An agent has each module once, and a user's assignment replaces an open one by rule.
    /// - Parameter agents: with their divisions.
    static func assign(
        _ module: LearningModule, id: String, to agents: [String: String], due given: LocalDate?, by user: Principal?,
        _ services: Services, in transaction: Transaction
    ) async throws -> [Self] {
        let (now, due) = (
            services.now, given ?? module.dueDays.map { LocalDate(of: services.now, in: module.zone) + $0 }
        )
        let ids: [String] = try await transaction.query(
            """
            INSERT INTO learning_assignments (module, agent, division, assigned_by, due, began, updated)
            SELECT \(id), *, \(user?.name), \(due), \(now), \(now) FROM unnest(\(agents.map(\.key))::text[], \(agents.map(\.value))::text[]) ON CONFLICT (module, agent) DO UPDATE SET assigned_by = excluded.assigned_by, due = excluded.due
                WHERE \(user != nil) AND learning_assignments.assigned_by IS NULL AND learning_assignments.completed_at IS NULL
            RETURNING id
            """
        ).map { try $0.get("id") }
        let added = try await all(where: "id = ANY(\(ids)::bigint[]) ORDER BY id", in: transaction)
        for one in added {
            try await AlertInbox(services).notify(
                one.agent, about: "learning/\(id)", "A learning module is assigned to you",
                module.name + (due.map { ", due on \($0)." } ?? "."), link: "/activity/learning/\(one.id)",
                in: transaction)
        }
        return added
    }

    /// Returns whether any was open.
    @discardableResult
    static func withdraw(where condition: SQL, _ services: Services, in database: some SQLExecutor) async throws -> Bool
    {
        let rows = try await database.query(
            "DELETE FROM learning_assignments WHERE completed_at IS NULL AND \(sql: condition) RETURNING 'learning/' || module || '/' || agent AS notice"
        )
        for row in rows { try await AlertInbox(services).resolve(row.get("notice"), in: database) }
        return !rows.isEmpty
    }

    static func registerReport() {
        let assigned = Metric(
            "assigned", "Assigned", "Counted at the assignment.", Measure("count_assigned", at: "began"))
        let completed = Metric(
            "completed", "Completed", "Of those, the ones that are completed now.",
            Measure("count_completed", at: "began", if: "completed_at IS NOT NULL"))
        let tested = Metric(
            "tested", "With a test result", "Assignments with at least one attempt.",
            Measure("count_tested", at: "began", if: "score IS NOT NULL"))
        let scores = Metric(
            "scores", "Sum of the scores", "",
            Measure("sum_scores", at: "began", if: "score IS NOT NULL").summing("score::float8", as: .number))
        let metrics = [
            assigned, completed,
            Metric(
                "completion", "Completion", "The share of assignments that are completed.", completed, per: assigned),
            tested,
            Metric("averageTestScore", "Average score", "Of the last attempts, from 0 to 100.", scores, per: tested),
        ]
        ReportView.register(
            ReportView(
                "learning", "Learning", "Modules by the time of their assignment.",
                parts: [
                    (
                        FactSource(
                            "learning_assignments", .moments(interaction: nil),
                            columns: ["division", "agent", "module"]), metrics
                    )
                ],
                dimensions: [dimension, .agent, .division],
                defaultColumns: ["assigned", "completed", "completion", "averageTestScore"], isForAgents: true))
    }
}
