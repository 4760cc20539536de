import AppCore
import Database

/// A journey's calculation in progress and its last result, as `CalculationJob` has stored them.
struct CalculationStatus: Decodable {
    enum State: String, Choice {
        case idle, calculating, failed
    }

    let state: State
    let run: Calculation?
    let result: JourneyResult?

    static func read(journey id: String, in database: Database) async throws -> Self? {
        try await database.query("SELECT state, run, result FROM journey_results WHERE journey = \(id)")
            .first?.decode(Self.self)
    }
}
