import Alerts
import AppCore
import Database
import JSONDocuments
import Planning
import Workforce

enum LearningRoutes {
    private struct NewAssignments: APIModel {
        static let schemaName = "NewLearningAssignments"
        static let rules = [
            "module": FieldRule(.identifier), "agents": FieldRule(.identifier, count: 1...200, unique: ""),
            "due": FieldRule(note: "By default as the module says."),
        ]
        let module: String
        let agents: [String]
        let due: LocalDate?
    }

    private struct LessonQuestion: APIModel {
        let text: String
        let options: [String]
    }

    /// A module without its answers.
    private struct Lesson: APIModel {
        let assignment: LearningAssignment
        let description: String?
        let content: [LearningModule.Section]
        let files: [DevelopmentFile]
        let questions: [LessonQuestion]
        let passPercent: Int
    }

    private struct LessonAnswers: APIModel {
        static let rules = [
            "answers": FieldRule(
                .integer(0...9), note: "The chosen option of each question.", standard: [], count: 0...50)
        ]
        let answers: [Int]
    }

    private struct LearningProgress: APIModel {
        let module: String
        let assigned: Int
        let completed: Int
        let overdue: Int
        let completionPercent: Double
    }

    static var routes: [Route] {
        let (path, assign, any) = (
            "/learning-assignments/{id}", Access.permission(.assignLearning),
            Access.anyPermission([.viewActivity, .assignLearning])
        )
        let filters: [Schema.Field] = [
            .optional("agent", .identifier), .optional("module", .identifier),
            .optional("open", .choice(["true", "false"])),
        ]
        return [
            Route(
                .get, "/learning-assignments", "List assigned modules, newest first", access: any,
                query: filters + Route.paging
            ) { call, user in
                let conditions: [SQL?] = try [
                    isVisible(to: user), "id < \(call.descendingCursor())", call.query["agent"].map { "agent = \($0)" },
                    call.query["module"].map { "module = \($0)" },
                    call.query["open"].map { "(completed_at IS NULL) = \($0)" },
                ]
                let items = try await LearningAssignment.all(
                    where:
                        "\(sql: conditions.compactMap(\.self).joined(" AND ")) ORDER BY id DESC LIMIT \(call.limit + 1)",
                    in: call.services.database)
                return ItemList(items, limit: call.limit) { "\($0.id)" }
            },
            Route(
                .post, "/learning-assignments", "Assign a module to those who do not have it", access: assign,
                statuses: [201], handler: create),
            Route(.get, path, "Read an assigned module", access: any) { call, user in
                let (assignment, module) = try await read(call, user)
                return try await Lesson(
                    assignment: assignment, description: module.description, content: module.content,
                    files: DevelopmentFile.all(
                        where: "id = ANY(\(module.content.compactMap(\.file)))", in: call.services.database),
                    questions: module.questions.map { LessonQuestion(text: $0.text, options: $0.options) },
                    passPercent: module.passPercent)
            },
            Route(
                .post, "\(path)/complete", "Complete your module, if your answers reach its pass mark",
                access: .permission(.viewActivity), handler: complete),
            Route(.delete, path, "Withdraw an assignment that is not completed", access: assign) { call, user in
                let assignment = try await read(call, user).assignment
                guard
                    try await LearningAssignment.withdraw(
                        where: "id = \(assignment.id)", call.services, in: call.services.database)
                else { throw Problem.conflict("The module is completed.") }
                return NoContent()
            },
            Route(.get, "/learning-progress", "Read the completion of each module", access: assign) { call, user in
                ItemList(
                    try await call.services.database.query(
                        """
                        SELECT module, count(*), count(completed_at) AS done, count(*) FILTER (WHERE completed_at IS NULL AND due < \(LocalDate(of: call.services.now, in: .gmt))) AS overdue,
                            round(100.0 * count(completed_at) / count(*), 1) AS percent
                        FROM learning_assignments WHERE \(sql: user.ownDivisions) GROUP BY module ORDER BY module
                        """
                    ).map {
                        try LearningProgress(
                            module: $0.get("module"), assigned: $0.get("count"), completed: $0.get("done"),
                            overdue: $0.get("overdue"), completionPercent: $0.get("percent"))
                    })
            },
        ]
    }

    private static func isVisible(to user: Principal) -> SQL {
        "(agent = \(user.id) OR \(sql: user.has(.assignLearning) ? user.ownDivisions : "false"))"
    }

    private static func read(
        _ call: Call, _ user: Principal
    ) async throws -> (assignment: LearningAssignment, module: LearningModule) {
        guard
            let assignment = try await LearningAssignment.all(
                where: "id = \(Int(call["id"])) AND \(sql: isVisible(to: user))", in: call.services.database
            ).first,
            let module = try await ConfigurationStore<LearningModule>(call.services).document(
                assignment.module, in: call.services.database)
        else { throw Problem.notFound("such assignment") }
        return (assignment, module)
    }

    @Sendable private static func create(
        _ call: Call, _ user: Principal, _ input: NewAssignments
    ) async throws -> ItemList<LearningAssignment> {
        let services = call.services
        let module = try await ConfigurationStore<LearningModule>(services).document(input.module, for: user)
        guard module.published else { throw Problem.invalid("/module", "is not published") }
        if let due = input.due, due < LocalDate(of: services.now, in: module.zone) {
            throw Problem.invalid("/due", "must not be in the past")
        }
        var agents: [String: String] = [:]
        for (index, agent) in input.agents.enumerated() {
            agents[agent] = try await user.division(ofAgent: agent, at: "/agents/\(index)", services)
        }
        return ItemList(
            try await services.database.transaction {
                try await LearningAssignment.assign(
                    module, id: input.module, to: agents, due: input.due, by: user, services, in: $0)
            })
    }

    @Sendable private static func complete(
        _ call: Call, _ user: Principal, _ input: LessonAnswers
    ) async throws -> LearningAssignment {
        let ((assignment, module), services) = (try await read(call, user), call.services)
        guard assignment.agent == user.id else { throw Problem.forbidden("Only the employee can complete a module.") }
        guard input.answers.count == module.questions.count else {
            throw Problem.invalid(
                "/answers", "must have one answer for each of the \(module.questions.count) questions")
        }
        let score =
            module.questions.isEmpty
            ? nil : 100 * zip(module.questions, input.answers).count { $0.correct == $1 } / module.questions.count
        let hasPassed = score ?? 100 >= module.passPercent
        try await services.database.query(
            "UPDATE learning_assignments SET attempts = attempts + 1, score = \(score), completed_at = \(hasPassed ? services.now : nil) WHERE id = \(assignment.id) AND completed_at IS NULL"
        )
        if hasPassed {
            try await AlertInbox(services).resolve("learning/\(assignment.module)/\(user.id)", in: services.database)
        }
        return try await read(call, user).assignment
    }
}
