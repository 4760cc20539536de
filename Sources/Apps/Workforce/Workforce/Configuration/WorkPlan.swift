import AppCore
import Database
import JSONDocuments
import NIOPosix
import Planning

/// The shifts that some agents can work, and the limits of their contracts.
struct WorkPlan: ConfigurationKind {
    struct Pause: APIModel {
        static let schemaName = "WorkPlanActivity"
        static let rules = [
            "code": FieldRule(.identifier, title: "Activity", references: "activities"),
            "minutes": FieldRule(.integer(15...480)),
            "earliestMinute": FieldRule(.integer(0...960), title: "Earliest start (minutes into the shift)"),
            "latestMinute": FieldRule(.integer(0...960), title: "Latest start", note: "By default the earliest."),
        ]
        let code: String
        let minutes: Int
        let earliestMinute: Int
        let latestMinute: Int?
    }

    struct Pattern: APIModel {
        static let schemaName = "WorkPlanShift"
        static let rules = [
            "name": FieldRule(.text(1...100)),
            "days": FieldRule(note: "On which it can start.", count: 1...7, unique: ""),
            "latestStart": FieldRule(note: "By default the earliest."),
            "startStepMinutes": FieldRule(.integer(15...240), title: "Minutes between starts", standard: 30),
            "minimumPaidMinutes": FieldRule(.integer(60...960)),
            "maximumPaidMinutes": FieldRule(.integer(60...960), note: "By default the minimum."),
            "activities": FieldRule(
                title: "Breaks and meals", note: "In the order of the shift.", standard: [], count: 0...6),
        ]
        let name: String?
        let days: [Weekday]
        let earliestStart: ClockTime
        let latestStart: ClockTime?
        let startStepMinutes: Int
        let minimumPaidMinutes: Int
        let maximumPaidMinutes: Int?
        let activities: [Pause]

        var starts: [Int] {
            Array(
                stride(
                    from: earliestStart.quarter, through: (latestStart ?? earliestStart).quarter,
                    by: startStepMinutes / 15))
        }

        func paid(step: Int) -> [Int] {
            stride(from: step, through: maximumPaidMinutes ?? minimumPaidMinutes, by: step).filter {
                $0 >= minimumPaidMinutes
            }.map { $0 / 15 }
        }
    }

    static let info = KindInfo.workforce(
        "work-plans", "Work plans", "work plan", "The shifts that agents can work, and the limits of their contracts.")
    static let rules: [String: FieldRule] = [
        "name": FieldRule(.text(1...200)), "managementUnit": FieldRule(.identifier, references: "management-units"),
        "agents": FieldRule(.identifier, standard: [], count: 0...1_500, unique: "", references: "agents"),
        "shifts": FieldRule(count: 1...20),
        "requiredDays": FieldRule(title: "Days that are always worked", standard: [], count: 0...7, unique: ""),
        "paidStepMinutes": FieldRule(.integer(15...240), title: "Daily paid time divisible by (minutes)", standard: 30),
        "minimumWeeklyPaidHours": hours(112), "maximumWeeklyPaidHours": hours(112),
        "minimumWorkdays": FieldRule(.integer(0...7)), "maximumWorkdays": FieldRule(.integer(0...7)),
        "minimumWeeklyRestHours": hours(168, "The longest time off within each week."),
        "maximumConsecutiveWeekends": FieldRule(
            .integer(0...12), note: "A weekend is worked if a shift starts on its Saturday or Sunday."),
        "maximumWeekendsPerPeriod": FieldRule(.integer(0...7)), "minimumPeriodDaysOff": FieldRule(.integer(0...42)),
        "maximumPeriodDaysOff": FieldRule(.integer(0...42)),
        "minimumPeriodPaidHours": hours(672), "maximumPeriodPaidHours": hours(672),
        "maximumConsecutiveDays": FieldRule(.integer(1...28)),
        "minimumHoursBetweenShifts": hours(72), "division": FieldRule(.identifier),
    ]
    /// Of starts times lengths, on one day.
    private static let optionLimit = 1_500

    let name: String
    let managementUnit: String
    let agents: [String]
    let shifts: [Pattern]
    let requiredDays: [Weekday]
    let paidStepMinutes: Int
    let minimumWeeklyPaidHours: Double?
    let maximumWeeklyPaidHours: Double?
    let minimumWorkdays: Int?
    let maximumWorkdays: Int?
    let minimumWeeklyRestHours: Double?
    let maximumConsecutiveWeekends: Int?
    let maximumWeekendsPerPeriod: Int?
    let minimumPeriodDaysOff: Int?
    let maximumPeriodDaysOff: Int?
    let minimumPeriodPaidHours: Double?
    let maximumPeriodPaidHours: Double?
    let maximumConsecutiveDays: Int?
    let minimumHoursBetweenShifts: Double?
    let division: String?

    private static func hours(_ most: Double, _ note: String? = nil) -> FieldRule {
        FieldRule(.number(0...most, step: 0.25), note: note)
    }

    func workRules(periodWeeks: Int, codes: [String: ActivityCode]) throws -> WorkRules {
        let document = try json()
        let patterns = shifts.map { shift in
            WorkRules.Pattern(
                weekdays: Set(shift.days.map(\.number)), starts: shift.starts,
                paid: shift.paid(step: paidStepMinutes),
                pauses: shift.activities.map {
                    WorkRules.Pause(
                        code: $0.code, length: $0.minutes / 15,
                        offsets: $0.earliestMinute / 15...($0.latestMinute ?? $0.earliestMinute) / 15,
                        isPaid: codes[$0.code]?.isPaid ?? true)
                })
        }
        var limits: [WorkRules.Limit: Int] = [:]
        for limit in WorkRules.Limit.allCases {
            limits[limit] = document[limit.rawValue]?.number.map { Int(($0 * (limit.isInHours ? 4 : 1)).rounded()) }
        }
        return WorkRules(
            patterns: patterns, limits: limits, requiredDays: Set(requiredDays.map(\.number)), periodWeeks: periodWeeks)
    }

    func problems() -> [FieldProblem] {
        var problems: [FieldProblem] = []
        func expect(_ isMet: Bool, _ pointer: String, _ detail: String) {
            if !isMet { problems.append(FieldProblem(pointer, detail)) }
        }
        func expectQuarters(_ values: KeyValuePairs<String, Int?>, at place: String) {
            for (field, value) in values {
                expect((value ?? 0).isMultiple(of: 15), "\(place)/\(field)", "must be a multiple of 15")
            }
        }
        expectQuarters(["paidStepMinutes": paidStepMinutes], at: "")
        for (index, shift) in shifts.enumerated() {
            let place = "/shifts/\(index)"
            expectQuarters(["startStepMinutes": shift.startStepMinutes], at: place)
            expect(shift.starts.last ?? 96 < 96, "\(place)/latestStart", "must be from the earliest start to 23:45")
            expect(
                !shift.paid(step: paidStepMinutes).isEmpty, "\(place)/minimumPaidMinutes",
                "and the maximum include no paid time that is divisible by \(paidStepMinutes) minutes")
            var free = 0
            for (number, pause) in shift.activities.enumerated() {
                let own = "\(place)/activities/\(number)"
                let latest = pause.latestMinute ?? pause.earliestMinute
                expectQuarters(
                    [
                        "minutes": pause.minutes, "earliestMinute": pause.earliestMinute,
                        "latestMinute": pause.latestMinute,
                    ], at: own)
                expect(
                    pause.earliestMinute >= free, "\(own)/earliestMinute",
                    "must be at least \(free), the latest end of the activity before it")
                expect(latest >= pause.earliestMinute, "\(own)/latestMinute", "must not be before the earliest")
                free = latest + pause.minutes
            }
        }
        for day in Weekday.allCases {
            let count = shifts.filter { $0.days.contains(day) }.reduce(0) {
                $0 + $1.starts.count * $1.paid(step: paidStepMinutes).count
            }
            expect(
                count <= Self.optionLimit, "/shifts",
                "must be fewer: there are \(count) combinations of start and length on \(day.rawValue.capitalized), "
                    + "and the limit is \(Self.optionLimit)"
            )
            expect(
                count > 0 || !requiredDays.contains(day), "/requiredDays",
                "has \(day.rawValue.capitalized), on which no shift starts")
        }
        return problems
    }

    func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = KindChecks(services, division: division)
        try await checks.expectParent("management-units", managementUnit, at: "/managementUnit")
        guard checks.problems.isEmpty,
            let unit = try await ConfigurationStore<ManagementUnit>(services).document(managementUnit),
            let business = try await ConfigurationStore<BusinessUnit>(services).document(unit.businessUnit)
        else { return checks.problems }
        let members = Set(unit.agents)
        let codes = try await ActivityCode.all(in: division, services, services.database)
        for (index, agent) in agents.enumerated() {
            checks.expect(members.contains(agent), "/agents/\(index)", "is not in the management unit")
        }
        let rules = try workRules(periodWeeks: unit.periodWeeks, codes: codes)
        for (index, pattern) in rules.patterns.enumerated() {
            for (number, pause) in pattern.pauses.enumerated() {
                let place = "/shifts/\(index)/activities/\(number)"
                checks.expect(
                    codes[pause.code].map { $0.category != .onQueue } == true, "\(place)/code",
                    "names no activity code that is off the queue")
                checks.expect(
                    pause.offsets.upperBound + pause.length <= pattern.paid[0] + pattern.unpaid, place,
                    "can end after the shortest shift")
            }
            checks.expect(
                (pattern.paid.last ?? 0) + pattern.unpaid <= 80, "/shifts/\(index)", "can last more than 20 hours")
        }
        guard checks.problems.isEmpty else { return checks.problems }
        let found = try await NIOThreadPool.singleton.runIfActive {
            Outlook.contradiction(in: rules, weekStart: business.weekStart.number)
        }
        let fields = (found?.limits.map(\.rawValue) ?? []) + (found?.requiredDays == true ? ["requiredDays"] : [])
        return fields.map { field in
            let others = fields.filter { $0 != field }
            return FieldProblem(
                "/\(field)",
                others.isEmpty
                    ? "cannot be met with these shifts"
                    : "contradicts \(others.joined(separator: " and ")), with these shifts")
        }
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        if let new {
            try await ConfigurationStore<Self>(services).requireExclusive(new.agents, of: id, in: transaction) {
                $0.managementUnit == new.managementUnit ? $0.agents : []
            }
        }
    }
}
