import AppCore
import JSONDocuments
import Planning

struct Activity: APIModel {
    static let schemaName = "WorkforceActivity"
    let id: String
    let name: String
    let category: ActivityCategory
    let minutes: Int
    let isPaid: Bool

    static func list(_ codes: [String: ActivityCode]) -> [Activity] {
        codes.sorted { $0.key < $1.key }.map {
            Activity(id: $0, name: $1.name, category: $1.category, minutes: $1.minutes, isPaid: $1.isPaid)
        }
    }
}

/// What a business unit's configuration amounts to.
enum UnitRoutes {
    private struct UnitAgent: APIModel {
        static let rules = ["groups": FieldRule(note: "The planning groups that the agent can serve.")]
        let id: String
        let name: String
        let managementUnit: String
        let workPlan: String?
        let groups: [String]
    }

    private struct UnitGroup: APIModel {
        let id: String
        let name: String
        let agents: Int
        let importedDays: Int
        let warnings: [String]
    }

    private struct UnitOverview: APIModel {
        let today: LocalDate
        let agents: [UnitAgent]
        let groups: [UnitGroup]
        let activities: [Activity]
    }

    static let routes = [
        Route(
            .get, "/activities", "List the built-in activity codes and your own", access: .permission(.readWorkforce),
            query: [Route.search] + Route.paging
        ) { call, user in
            let own = try await ConfigurationStore<ActivityCode>(call.services).readableDocuments(
                in: call.services.database
            )
            .filter { user.sees($1.division) }
            let all = Activity.list(ActivityCode.builtIn.merging(own.map { ($0, $1) }) { first, _ in first })
            let wanted = call.query["q"]?.lowercased() ?? ""
            return ItemList(
                all.filter {
                    $0.id > call.query["cursor"] ?? ""
                        && (wanted.isEmpty || "\($0.id) \($0.name)".lowercased().contains(wanted))
                }, limit: call.limit, cursor: \.id)
        },
        Route(
            .get, "/business-units/{id}/overview", "Read which agents can serve each planning group, with warnings",
            access: .permission(.readWorkforce), handler: overview),
    ]

    @Sendable private static func overview(_ call: Call, _ user: Principal) async throws -> UnitOverview {
        let unit = try await PlanningUnit(call["id"], for: user, call.services)
        let staff = try await Staff(call.services, division: unit.business.division)
        let abilities = staff.abilities(in: unit)
        let agents = abilities.map { id, groups in
            UnitAgent(
                id: id, name: staff.setup.agents[id]?["name"]?.text ?? id, managementUnit: unit.members[id]?.unit ?? "",
                workPlan: unit.members[id]?.plan.map { unit.plans[$0].id }, groups: groups.map { unit.groups[$0].id })
        }
        let imported = try await DemandStore(database: call.services.database).dayCounts(of: unit.groups.map(\.id))
        let unplanned = try await unit.unplannedSkills(call.services)
        let groups = unit.groups.map { id, group in
            let able = agents.filter { $0.groups.contains(id) }
            let queue = staff.setup.queues[group.queue]
            let method = ["bullseye": "bullseye routing", "conditionalGroups": "conditional groups"][
                queue?["routing"]?["then"]?.text ?? ""]
            let lacking = unplanned[id, default: []].sorted().first { skill in
                queue?["evaluation"] != "disregardSkills" && able.contains { !staff.skills(of: $0.id).contains(skill) }
            }
            let warnings: [String?] = [
                lacking.map {
                    "Recent contacts needed the skill \($0), which some of its agents lack. "
                        + "Add a planning group with that skill, or schedules count on those agents too."
                },
                method.map {
                    "The queue uses \($0), which the staffing formulas do not cover. It is planned by replay."
                },
                queue == nil
                    ? "The queue no longer exists."
                    : able.isEmpty ? "No agent of this business unit is in the queue with the skills." : nil,
                !able.isEmpty && able.allSatisfy { $0.workPlan == nil } ? "None of its agents has a work plan." : nil,
            ]
            return UnitGroup(
                id: id, name: group.name, agents: able.count, importedDays: imported[id] ?? 0,
                warnings: warnings.compactMap(\.self))
        }
        return UnitOverview(
            today: LocalDate(of: call.services.now, in: unit.zone),
            agents: agents.sorted { ($0.name, $0.id) < ($1.name, $1.id) }, groups: groups,
            activities: Activity.list(unit.codes))
    }
}
