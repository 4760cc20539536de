import AppCore

/// Starts a journey's calculation and returns its result.
struct JourneyRoutes: Sendable {
    private struct JourneyCalculation: APIModel {
        static let rules = [
            "progress": FieldRule(note: "An estimate from 0 to 1, during a long calculation."),
            "result": FieldRule(
                note: "The last finished calculation. Absent after a change to what the journey counts."),
        ]
        let state: CalculationStatus.State
        let progress: Double?
        let result: JourneyResult?
    }

    let store: ConfigurationStore<Journey>

    var routes: [Route] {
        let path = "/journeys/{id}/calculation"
        return [
            Route(.get, path, "Read a journey's last result", access: .permission(.readJourneys), handler: read),
            Route(
                .post, path, "Calculate a journey", access: .permission(.editJourneys), statuses: [202],
                handler: start),
        ]
    }

    @Sendable private func start(_ call: Call, _ user: Principal) async throws -> JourneyCalculation {
        let last = try await read(call, user)
        try await CalculationJob(services: call.services, store: store).start(call["id"])
        return JourneyCalculation(state: .calculating, progress: last.progress, result: last.result)
    }

    @Sendable private func read(_ call: Call, _ user: Principal) async throws -> JourneyCalculation {
        let id = call["id"]
        let database = call.services.database
        guard let journey = try await store.document(id, in: database),
            user.seesAllDivisions || journey.division.map(user.divisions.contains) ?? false,
            let status = try await CalculationStatus.read(journey: id, in: database)
        else { throw Problem.notFound("journey '\(id)'") }
        return JourneyCalculation(state: status.state, progress: status.run?.progress, result: status.result)
    }
}
