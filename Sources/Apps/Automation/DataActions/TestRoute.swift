import AppCore
import Hummingbird
import JSONDocuments

/// Runs a saved or unsaved action for its author. A test passes an open breaker, and is not counted.
struct TestRoute: Sendable {
    private let runner: DataActionRunner
    private let limiter = RateLimiter(120, per: 60, of: "tests of data actions")
    private let actionSchema = DataAction.schema
    private let schema = Schema.named(
        "DataActionTestInput",
        .object([
            .optional("inputs", .map(.free(1...64), .anything, maximum: 50)),
            .optional("action", .anything, "A DataActionInput to run in place of the saved action."),
        ]))

    init(_ runner: DataActionRunner) { self.runner = runner }

    var route: Route {
        Route(
            .post, "/data-actions/{id}/test", "Run a data action, and show its request, response and mapping",
            access: .permission(.manageDataActions), input: .json(schema), output: .json(TestReport.schema)
        ) { try await self.test($0, $1) }
    }

    private func test(_ call: Call, _ user: Principal) async throws -> Response {
        let body = try await call.json()
        let problems = schema.problems(of: body)
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        let action = try await action(call, unsaved: body["action"], user)
        let id = call["id"]
        let services = call.services
        try limiter.take(user.id, now: services.now)
        // A test can read and change another system. Its inputs are personal data, and stay out of the record.
        try await services.database.transaction {
            _ = try await AuditLog.record(
                kind: "data-action-tests", id: id, before: nil, after: action.json(), by: user, at: services.now, in: $0
            )
        }
        return Response(200, try await report(of: action, inputs: body["inputs"] ?? [:]))
    }

    private func action(_ call: Call, unsaved: JSONValue?, _ user: Principal) async throws -> DataAction {
        func owned(_ action: DataAction?) throws -> DataAction {
            guard let action, user.seesAllDivisions || action.division.map(user.divisions.contains) == true else {
                throw Problem.notFound("data action '\(call["id"])' in your divisions")
            }
            return action
        }
        guard let unsaved else { return try owned(await runner.actions.document(call["id"])) }
        do {
            let action = try owned(DataAction(json: unsaved.setting("id", to: nil), schema: actionSchema))
            let problems = try await action.problems(checkedWith: call.services)
            guard problems.isEmpty else { throw Problem.invalid(problems) }
            return action
        } catch let problem as Problem where !problem.fields.isEmpty {
            throw Problem.invalid(problem.fields.map { FieldProblem("/action" + $0.pointer, $0.detail) })
        }
    }

    private func report(of action: DataAction, inputs: JSONValue) async throws -> [UInt8] {
        let began = ContinuousClock.now
        var call: ActionCall?
        var failure: DataActionFailure?
        do {
            call = try await runner.call(action)
            try call?.accept(inputs)
            _ = try await call?.run()
        } catch let error as DataActionFailure {
            failure = error
        }
        let duration = ContinuousClock.now - began
        var report = TestReport(call?.trace ?? CallTrace(), of: action)
        return report.json(failure: failure, duration: duration).encoded
    }
}
