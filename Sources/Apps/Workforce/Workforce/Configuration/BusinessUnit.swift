import AppCore
import Database
import Foundation
import JSONDocuments
import Planning

/// The scope of a forecast and of a schedule.
struct BusinessUnit: ConfigurationKind {
    struct Holiday: APIModel {
        static let schemaName = "PlanningHoliday"
        static let rules = [
            "name": FieldRule(.text(1...100)),
            "volumePercent": FieldRule(
                .integer(0...1_000), title: "Volume (% of usual)", note: "0 for a closed day.", standard: 0),
        ]
        let date: LocalDate
        let name: String?
        let volumePercent: Int
    }

    static let timeZonePath = ["timeZone"]
    static let info = KindInfo.workforce(
        "business-units", "Business units", "business unit",
        "Parts of the centre that are forecast and scheduled together.")
    static let refusesDeletionInUse = true
    static let rules = [
        "name": FieldRule(.text(1...200)), "timeZone": FieldRule.timeZone("Of its forecasts and schedules."),
        "weekStart": FieldRule(title: "First day of the week", standard: "monday"),
        "historyWeeks": FieldRule(
            .integer(2...104), title: "Weeks of history", note: "For a forecast's level and daily curve.",
            standard: 26),
        "seasonYears": FieldRule(
            .integer(0...Int64(Forecaster.Years.limit)), title: "Years for seasons",
            note: "The history in which a forecast looks for a yearly season. 0 turns that off.", standard: 3),
        "holidays": FieldRule(
            title: "Holidays and events", note: "Past ones are left out of the history.", standard: [],
            count: 0...1_000, unique: "date"),
        "division": FieldRule(.identifier),
    ]
    static let agentLimit = 5_000

    let name: String
    let timeZone: String
    let weekStart: Weekday
    let historyWeeks: Int
    let seasonYears: Int
    let holidays: [Holiday]
    let division: String?

    /// The dates of the holidays that share a name.
    var events: [[LocalDate]] {
        let named = Dictionary(grouping: holidays.filter { $0.name != nil }) { $0.name?.lowercased() ?? "" }
        return named.sorted { $0.key < $1.key }.map { $0.value.map(\.date) }
    }

    func problems() -> [FieldProblem] {
        TimeZone.problems(ofName: timeZone, at: "/timeZone")
            + (seasonYears == 1 ? [FieldProblem("/seasonYears", "must be 0, or at least 2: a season repeats")] : [])
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        if let old, let new, old.division != new.division {
            try await requireNoParts(of: id, field: "businessUnit", in: transaction)
        }
        guard let old else { return }
        // An unknown zone makes the unit unusable, so it can always be replaced.
        let changesZone = old.timeZone != new?.timeZone && TimeZone.isName(old.timeZone)
        guard changesZone || old.weekStart != new?.weekStart || old.division != new?.division,
            try await ReferenceStore(database: transaction).hasForecastsOrSchedules(unit: id)
        else { return }
        throw Problem.conflict(
            "The business unit has forecasts or schedules. Delete them before you delete it, or change its time "
                + "zone, week or division."
        )
    }
}

/// Agents who share their rules for adherence, time off and trades.
struct ManagementUnit: ConfigurationKind {
    struct Adherence: APIModel {
        static let schemaName = "AdherenceSettings"
        static let rules = [
            "thresholdMinutes": FieldRule(
                .integer(0...60), title: "Threshold (minutes)", note: "A shorter deviation does not count.", standard: 5
            ),
            "targetPercent": FieldRule(.integer(0...100), title: "Target (%)", standard: 90),
            "ignoredCategories": FieldRule(
                note: "Time that is scheduled for these is not judged.", standard: [], count: 0...9, unique: ""),
        ]
        let thresholdMinutes: Int
        let targetPercent: Int
        let ignoredCategories: [ActivityCategory]
    }

    struct Trading: APIModel {
        static let schemaName = "TradingSettings"
        static let rules = [
            "enabled": FieldRule(standard: false),
            "automatic": FieldRule(title: "Approve trades that meet the rules", standard: true),
            "refusesOthers": FieldRule(
                title: "Refuse the others", note: "By default they wait for a supervisor.", standard: false),
            "sameGroups": FieldRule(title: "Both must serve the same planning groups", standard: true),
            "samePaidTime": FieldRule(title: "Both shifts must have the same paid time", standard: false),
            "hoursAhead": FieldRule(.integer(0...720), title: "Hours of notice", standard: 0),
            "reviewedCategories": FieldRule(
                note: "A shift with one of these activities breaks the rules.",
                standard: ["training", "meeting", "coaching"], count: 0...9, unique: ""),
        ]
        let enabled: Bool
        let automatic: Bool
        let refusesOthers: Bool
        let sameGroups: Bool
        let samePaidTime: Bool
        let hoursAhead: Int
        let reviewedCategories: [ActivityCategory]
    }

    struct Rescheduling: APIModel {
        static let schemaName = "ReschedulingSettings"
        static let rules = [
            "enabled": FieldRule(title: "Reschedule the rest of today after a reforecast", standard: false),
            "noticeMinutes": FieldRule(
                .integer(15...480), title: "Notice (minutes)", note: "Nothing changes sooner.", standard: 30),
            "moveMinutes": FieldRule(
                .integer(0...240), title: "Most that a start or end moves (minutes)",
                note: "With 0, only breaks and meals move.", standard: 60),
            "changesPaidTime": FieldRule(title: "Lengthen and shorten shifts", standard: false),
            "changesEditedShifts": FieldRule(title: "Also change shifts that a planner has set", standard: false),
        ]
        let enabled: Bool
        let noticeMinutes: Int
        let moveMinutes: Int
        let changesPaidTime: Bool
        let changesEditedShifts: Bool
    }

    static let info = KindInfo.workforce(
        "management-units", "Management units", "management unit",
        "Agents who share their rules for adherence, time off and trades.")
    static let refusesDeletionInUse = true
    static let rules = [
        "name": FieldRule(.text(1...200)), "businessUnit": FieldRule(.identifier, references: "business-units"),
        "agents": FieldRule(.identifier, standard: [], count: 0...1_500, unique: "", references: "agents"),
        "maximumOccupancyPercent": FieldRule(.integer(30...100), title: "Maximum occupancy (%)", standard: 90),
        "periodWeeks": FieldRule(.integer(1...6), title: "Planning period (weeks)", standard: 1),
        "periodStart": FieldRule(title: "First day of a planning period"),
        "adherence": FieldRule(standard: [:]), "trading": FieldRule(standard: [:]),
        "rescheduling": FieldRule(standard: [:]), "division": FieldRule(.identifier),
    ]

    let name: String
    let businessUnit: String
    let agents: [String]
    let maximumOccupancyPercent: Int
    let periodWeeks: Int
    let periodStart: LocalDate?
    let adherence: Adherence
    let trading: Trading
    let rescheduling: Rescheduling
    let division: String?

    func problems() -> [FieldProblem] {
        periodWeeks > 1 && periodStart == nil
            ? [FieldProblem("/periodStart", "is required for a period of several weeks")] : []
    }

    func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = KindChecks(services, division: division)
        try await checks.expectParent("business-units", businessUnit, at: "/businessUnit")
        let known = agents.count > 50 ? try await Staff(services, division: division).setup.agents : [:]
        for (index, agent) in agents.enumerated() where known[agent] == nil && checks.problems.count < 20 {
            try await checks.expectInCluster("agents", agent, at: "/agents/\(index)")
        }
        return checks.problems
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let new else { return }
        if let old, old.division != new.division {
            try await requireNoParts(of: id, field: "managementUnit", in: transaction)
        }
        let plans =
            old?.periodWeeks == new.periodWeeks
            ? []
            : try await ConfigurationStore<WorkPlan>(services).documents(where: "managementUnit", in: [id], transaction)
        for (_, plan) in plans
        where try plan.workRules(periodWeeks: 1, codes: [:]).limits.keys.contains(where: {
            $0.rawValue.contains("Period")
        }) {
            throw Problem.invalid(
                "/periodWeeks", "cannot change while the work plan \(plan.name) has limits for the period")
        }
        try await PlanMembers(services: services, transaction: transaction)
            .remove(Set(old?.agents ?? []).subtracting(new.agents), from: id)
        let store = ConfigurationStore<Self>(services)
        try await WorkforceReports.unit.setName(new.name, of: id, division: new.division, in: transaction)
        try await store.requireExclusive(new.agents, of: id, in: transaction) { $0.agents }
        let count = try await store.documents(where: "businessUnit", in: [new.businessUnit], transaction).reduce(0) {
            $0 + $1.document.agents.count
        }
        guard count <= BusinessUnit.agentLimit else {
            throw Problem.invalid(
                "/agents", "would give the business unit \(count) agents, and its limit is \(BusinessUnit.agentLimit)")
        }
    }
}

private func requireNoParts(of id: String, field: String, in transaction: Transaction) async throws {
    guard try await ReferenceStore(database: transaction).hasDocuments(withParent: id, in: field) else { return }
    throw Problem.invalid("/division", "cannot change while the unit has parts in the old division")
}

extension KindChecks {
    /// A unit and its parts have the same division, so that whoever sees one sees them all.
    mutating func expectParent(_ kind: String, _ id: String, at pointer: String) async throws {
        let owner = try await services.division(ofDocument: "\(kind)/\(id)")
        expect(
            owner == .some(division), pointer,
            "names none of the \(kind.replacing("-", with: " ")) in the same division")
    }
}

extension ConfigurationStore {
    /// Refuses agents whom another document of the kind has.
    func requireExclusive(
        _ agents: [String], of id: String, in transaction: Transaction, _ members: (Kind) -> [String]
    ) async throws {
        for (other, document) in try await documents(where: "agents", in: agents, transaction) where other != id {
            guard let index = agents.firstIndex(where: Set(members(document)).contains) else { continue }
            throw Problem.invalid("/agents/\(index)", "is already in the \(Kind.info.singular) \(other)")
        }
    }
}
