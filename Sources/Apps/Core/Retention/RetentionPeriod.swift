import AppCore
import Database
import JSONDocuments

/// The period of the kind of data whose id the document has.
struct RetentionPeriod: ConfigurationKind {
    static let lastingChanges: LastingChanges = [.creation, .changeAndDeletion]
    static let days = Schema.integer(1...36_500)
    static let info = KindInfo(
        path: RetentionPeriods.path, title: "Retention periods", singular: "retention period",
        description: "Replaces the default period of a kind of data.", read: .readRetention, write: .manageRetention)
    static let rules = ["days": FieldRule(days, note: "Without it, the data is kept for ever.")]

    let days: Int?

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        let kinds = services.storedData.filter { $0.period != nil }
        let kind = kinds.first { $0.id == id }
        if let new {
            guard let period = kind?.period else {
                throw Problem.invalid("/id", "must be one of \(kinds.map(\.id).sorted().joined(separator: ", "))")
            }
            try new.days.map(period.check)
        } else if let standard = kind?.period?.standard, standard < old?.days ?? .max {
            throw Problem.conflict(
                "Removing this period would shorten it to the default of \(standard) days, and delete older data. "
                    + "If you want that, first set it to \(standard) days. Nothing changed.")
        }
        try await services.jobs.schedule(RetentionSweep.name, key: "", at: services.now, in: transaction)
    }
}

extension DataKind.Period {
    func check(_ days: Int) throws {
        guard days >= minimum else {
            throw Problem.invalid("/days", "must be at least \(minimum), because newer data is still in use")
        }
    }
}
