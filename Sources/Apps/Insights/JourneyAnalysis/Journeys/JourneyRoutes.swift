import AppCore
import Database

/// Starts a journey's calculation and returns its result.
struct JourneyRoutes: Sendable {
    private struct JourneyCalculation: APIModel {
        enum State: String, Choice {
            case idle, calculating, failed
        }

        static let rules = [
            "progress": FieldRule(note: "An estimate from 0 to 1, during a long calculation."),
            "result": FieldRule(
                note: "The last finished calculation. Absent after a change to what the journey counts."),
        ]
        let state: State
        let progress: Double?
        let result: JourneyResult?
    }

    let store: ConfigurationStore<Journey>

    var routes: [Route] {
        let path = "/journeys/{id}/calculation"
        return [
            Route(.get, path, "Read a journey's last result", access: .permission(.readJourneys), handler: read),
            Route(
                .post, path, "Calculate a journey", access: .permission(.editJourneys), statuses: [202], handler: start),
        ]
    }

    @Sendable private func start(_ call: Call, _ user: Principal) async throws -> JourneyCalculation {
        let last = try await read(call, user)
        try await CalculationJob(services: call.services, store: store).start(call["id"])
        return JourneyCalculation(state: .calculating, progress: last.progress, result: last.result)
    }

    @Sendable private func read(_ call: Call, _ user: Principal) async throws -> JourneyCalculation {
        let (id, database) = (call["id"], call.services.database)
        guard let journey = try await store.document(id, in: database),
            user.seesAllDivisions || journey.division.map(user.divisions.contains) ?? false,
            let row = try await database.query(
                """
                SELECT to_json(state) AS state, coalesce(run, 'null') AS run, coalesce(result, 'null') AS result
                FROM journey_results WHERE journey = \(id)
                """
            ).first
        else { throw Problem.notFound("journey '\(id)'") }
        return JourneyCalculation(
            state: try row.json("state"), progress: try row.json("run", as: Calculation?.self)?.progress,
            result: try row.json("result", as: JourneyResult?.self))
    }
}
