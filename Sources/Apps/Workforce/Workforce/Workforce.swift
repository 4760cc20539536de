import Accounts
import Alerts
import AppCore
import Database
import Planning

/// Workforce management.
package enum Workforce: Feature {
    package static let name = "workforce"
    package static let permissions: [Permission] = [
        .readWorkforce, .manageWorkforce, .planSchedules, .readOwnSchedule, .requestTimeOff, .editTimeOff,
        .administerTimeOff, .tradeShifts, .reviewTrades,
    ]
    package static let migrations = [
        schema, UncoveredShiftStore.schema, FormerAgents.schema, EditedShifts.schema, ReschedulingStore.schema,
        ReschedulingStore.undoSchema, TimeOffStore.daySchema, PlanMembers.migration,
    ]

    /// It stores only counts of contacts.
    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any RevocationSource.Type).self, by: Self.self)
        declarations.provide((any DeparturePlans.Type).self, by: Self.self)
    }

    package static func didDeleteUser(_ id: String, _ services: Services, in transaction: Transaction) async throws {
        try await FormerAgents(database: transaction).takeShifts(of: id, at: services.now)
        try await EditedShifts(database: transaction).deleteAll(of: id)
        try await ReschedulingStore(database: transaction).deleteChanges(of: id)
        try await BookingStore(database: transaction).deleteAll(of: id)
        try await AgentSettingsStore(database: transaction).delete(of: id)
        try await AdherenceStore(database: transaction).deleteAll(of: id)
        for trade in try await TradeStore(services, in: transaction).deleteAll(of: id) {
            try await AlertInbox(services).resolve("shift-trades/\(trade)", in: transaction)
        }
        for request in try await TimeOffStore(database: transaction).deleteAll(of: id) {
            try await AlertInbox(services).resolve("time-off/\(request.id)", in: transaction)
            try await TimeOffBook(services: services).serveWaitingList(of: request.timeOffLimit, in: transaction)
        }
    }

    package static func install(in registry: inout Registry, _ services: Services) {
        registry.add(ConfigurationStore<BusinessUnit>(services))
        registry.add(ConfigurationStore<ActivityCode>(services))
        registry.add(ConfigurationStore<ManagementUnit>(services))
        registry.add(ConfigurationStore<ServiceGoal>(services))
        registry.add(ConfigurationStore<PlanningGroup>(services))
        registry.add(ConfigurationStore<WorkPlan>(services))
        registry.add(ConfigurationStore<TimeOffLimit>(services))
        registry.add(ConfigurationStore<TimeOffPlan>(services))
        registry.routes +=
            UnitRoutes.routes + ForecastRoutes.routes + ImportRoutes.routes + ScheduleRoutes.routes + ShiftRoutes.routes
        registry.routes +=
            OwnScheduleRoutes.routes + IntradayRoutes.routes + AdherenceRoutes.routes + TimeOffRoutes.routes
            + TradeRoutes.routes + UncoveredShiftRoutes.routes + ReschedulingRoutes.routes
        registry.jobs += [
            SolveJob(services: services).kind, AdherenceJob(services: services).kind,
            ReschedulingJob(services: services).kind,
        ]
        WorkforceReports.register()
    }
}

extension Permission {
    package static let readWorkforce = Permission(
        "workforce.read", roles: [.admin, .supervisor], extraRoles: [.planner])
    static let manageWorkforce = Permission("workforce.manage", roles: [.admin], extraRoles: [.planner])
    static let planSchedules = Permission("schedules.edit", roles: [.admin, .supervisor], extraRoles: [.planner])
    static let readOwnSchedule = Permission(
        "schedules.own", roles: [.admin, .supervisor, .agent], extraRoles: [.qualityAdmin], isEmbeddable: true)
    static let requestTimeOff = Permission("timeOff.request", roles: [.agent], isEmbeddable: true)
    static let editTimeOff = Permission("timeOff.edit", roles: [.admin, .supervisor], extraRoles: [.planner])
    static let administerTimeOff = Permission(
        "timeOff.administer", roles: [.admin, .supervisor], extraRoles: [.planner])
    static let tradeShifts = Permission("trades.own", roles: [.agent], isEmbeddable: true)
    static let reviewTrades = Permission("trades.review", roles: [.admin, .supervisor], extraRoles: [.planner])
}

extension KindInfo {
    static func workforce(
        _ path: String, _ title: String, _ singular: String, _ description: String, isShared: Bool = false
    ) -> KindInfo {
        KindInfo(
            path: path, title: title, singular: singular, description: description, read: .readWorkforce,
            write: .manageWorkforce, isShared: isShared)
    }
}

extension Principal {
    /// A condition on the column `division`. The rows of employees without one are only for users with all divisions.
    package var ownDivisions: SQL { seesAllDivisions ? "true" : "division = ANY(\(divisions))" }
}
