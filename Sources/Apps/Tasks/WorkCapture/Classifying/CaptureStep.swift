import AppCore

/// The record of one look-up or table for one task.
struct CaptureStep: APIModel {
    enum Kind: String, Choice {
        case lookup, table
    }

    enum Outcome: String, Choice {
        case applied, noMatch, skipped, failed
    }

    let kind: Kind
    /// The id of the data action or decision table.
    let id: String
    var outcome = Outcome.applied
    var error: String?
    var attempts = 1
    var milliseconds = 0
    /// The table's version and matching rows.
    var version: Int?
    var rows: [Int]?
    /// The fields that the step set.
    var values: [CapturedTask.Value] = []
}
