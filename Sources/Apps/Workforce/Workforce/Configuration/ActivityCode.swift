import AppCore
import Database
import JSONDocuments

enum ActivityCategory: String, Choice {
    case onQueue, offQueue, `break`, meal, meeting, training, coaching, timeOff, unavailable
}

/// Something that an agent is scheduled for.
struct ActivityCode: ConfigurationKind {
    static let info = KindInfo.workforce(
        "activity-codes", "Activity codes", "activity code",
        "Your own activities, beside the built-in one of each category.", isShared: true)
    static let refusesDeletionInUse = true
    static let rules = [
        "name": FieldRule(.text(1...100)),
        "minutes": FieldRule(.integer(5...1_440), title: "Usual length (minutes)", standard: 60),
        "isPaid": FieldRule(title: "Paid time", standard: true),
        "isWork": FieldRule(title: "Work time", standard: true), "division": FieldRule(.identifier),
    ]
    static let onQueue = "on-queue"
    static let coaching = "coaching"
    static let builtIn: [String: ActivityCode] = [
        onQueue: Self("On queue", .onQueue, 60), "off-queue": Self("Other work", .offQueue, 60),
        "break": Self("Break", .break, 15, isWork: false),
        "meal": Self("Meal", .meal, 30, isPaid: false, isWork: false), "meeting": Self("Meeting", .meeting, 60),
        "training": Self("Training", .training, 60),
        coaching: Self("Coaching", .coaching, 30), "time-off": Self("Time off", .timeOff, 480, isWork: false),
        "unavailable": Self("Unavailable", .unavailable, 60, isPaid: false, isWork: false),
    ]

    let name: String
    let category: ActivityCategory
    let minutes: Int
    let isPaid: Bool
    let isWork: Bool
    let division: String?

    private init(_ name: String, _ category: ActivityCategory, _ minutes: Int, isPaid: Bool = true, isWork: Bool = true)
    {
        self.name = name
        self.category = category
        self.minutes = minutes
        self.isPaid = isPaid
        self.isWork = isWork
        division = nil
    }

    static func problems(ofID id: String) -> [FieldProblem] {
        builtIn[id] == nil ? [] : [FieldProblem("/id", "belongs to a built-in activity code")]
    }

    /// Returns the built-in codes, and those that a division may use.
    static func all(
        in division: String?, _ services: Services, _ database: some SQLExecutor
    ) async throws -> [String: ActivityCode] {
        builtIn.merging(
            try await ConfigurationStore<Self>(services).documents(in: database).filter {
                $1.division == nil || $1.division == division
            }.map { ($0, $1) }
        ) { first, _ in first }
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let old, old.isPaid != new?.isPaid || old.category != new?.category,
            try await ReferenceStore(database: transaction).usesActivityCode(id)
        else { return }
        throw Problem.conflict(
            "A plan, a schedule or a time-off request uses this activity code, so it cannot be deleted, or change "
                + "its category or pay."
        )
    }
}
