import AppCore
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
