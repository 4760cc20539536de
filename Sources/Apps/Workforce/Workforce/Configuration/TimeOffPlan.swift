import AppCore
import Database
import JSONDocuments
import Planning

struct TimeOffLimit: ConfigurationKind {
    struct Exception: APIModel {
        static let schemaName = "TimeOffLimitDay"
        static let rules = ["hours": FieldRule(.integer(0...40_000))]
        let date: LocalDate
        let hours: Int
    }

    static let info = KindInfo.workforce(
        "time-off-limits", "Time-off limits", "time-off limit", "The hours of time off that can be granted on each day."
    )
    static let refusesDeletionInUse = true
    static let rules = [
        "name": FieldRule(.text(1...200)),
        "hoursPerDay": FieldRule(.integer(0...40_000), note: "For all agents together."),
        "exceptions": FieldRule(title: "Days with another limit", standard: [], count: 0...1_000, unique: "date"),
        "division": FieldRule(.identifier),
    ]

    let name: String
    let hoursPerDay: Int
    let exceptions: [Exception]
    let division: String?

    func minutes(on date: LocalDate) -> Int { 60 * (exceptions.first { $0.date == date }?.hours ?? hoursPerDay) }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        if old != nil { try await TimeOffBook(services: services).serveWaitingList(of: id, in: transaction) }
    }
}

struct TimeOffPlan: ConfigurationKind {
    static let info = KindInfo.workforce(
        "time-off-plans", "Time-off plans", "time-off plan",
        "How a management unit's requests are approved. Without a plan, a supervisor decides.")
    static let rules = [
        "name": FieldRule(.text(1...200)), "managementUnit": FieldRule(.identifier, references: "management-units"),
        "codes": FieldRule(
            .identifier, title: "Activity codes", standard: ["time-off"], count: 1...50, unique: "",
            references: "activities"),
        "limit": FieldRule(
            .identifier, note: "Requests beyond it go on the waiting list.", references: "time-off-limits"),
        "automatic": FieldRule(title: "Approve requests within the limit", standard: false),
        "daysAhead": FieldRule(
            .integer(0...365), title: "Days of notice", note: "A supervisor decides on shorter notice.", standard: 0),
        "division": FieldRule(.identifier),
    ]

    let name: String
    let managementUnit: String
    let codes: [String]
    let limit: String?
    let automatic: Bool
    let daysAhead: Int
    let division: String?

    func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = KindChecks(services, division: division)
        try await checks.expectParent("management-units", managementUnit, at: "/managementUnit")
        if let limit { try await checks.expectParent("time-off-limits", limit, at: "/limit") }
        let known = try await ActivityCode.all(in: division, services, services.database)
        for (index, code) in codes.enumerated() {
            checks.expect(known[code]?.category == .timeOff, "/codes/\(index)", "names no activity code for time off")
        }
        return checks.problems
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        let book = TimeOffBook(services: services)
        try await book.lock(transaction)
        // The time that is granted already counts against the new limit.
        for case let (plan?, limit) in [(old, nil), (new, new?.limit)] {
            try await TimeOffStore(database: transaction).setLimit(limit, under: plan)
        }
        for limit in Set([old?.limit, new?.limit, nil]) { try await book.serveWaitingList(of: limit, in: transaction) }
        guard let new else { return }
        for (other, plan) in try await ConfigurationStore<Self>(services).documents(
            where: "managementUnit", in: [new.managementUnit], transaction) where other != id
        {
            if let index = new.codes.firstIndex(where: plan.codes.contains) {
                throw Problem.invalid("/codes/\(index)", "is already in the time-off plan \(plan.name)")
            }
        }
    }
}
