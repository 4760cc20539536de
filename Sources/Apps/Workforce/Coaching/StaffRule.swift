import AppCore
import JSONDocuments
import TandemSDK
import Workforce

/// Selects the agents who meet any entry of `include` and none of `exclude`.
struct StaffRule: APIModel {
    struct Selection: APIModel {
        static let schemaName = "StaffSelection"
        static let rules = [
            "agents": ids("agents", 5_000), "groups": ids("groups"), "queues": ids("queues"), "skills": ids("skills"),
            "divisions": ids(nil),
        ]

        let agents: [String]
        let groups: [String]
        let queues: [String]
        let skills: [String]
        let divisions: [String]

        func members(of staff: Staff) -> Set<String> {
            let setup = staff.setup
            let matching = setup.agents.filter {
                divisions.contains($1["division"]?.text ?? "") || staff.skills(of: $0).contains(where: skills.contains)
            }
            return Set(
                agents + groups.flatMap { setup.groups[$0] ?? [] } + queues.flatMap(setup.memberIDs) + matching.keys)
        }

        private static func ids(_ kind: String?, _ limit: Int = 100) -> FieldRule {
            FieldRule(.identifier, standard: [], count: 0...limit, unique: "", references: kind)
        }
    }

    static let rules = ["include": FieldRule(standard: [:]), "exclude": FieldRule(standard: [:])]

    let include: Selection
    let exclude: Selection

    /// Returns each selected agent's division.
    /// - Parameter division: limits the agents to its own.
    func agents(in division: String?, _ services: Services) async throws -> [String: String] {
        let staff = try await Staff(services, division: division)
        let selected = include.members(of: staff).subtracting(exclude.members(of: staff))
        return staff.setup.agents.filter { selected.contains($0.key) }.mapValues { $0["division"]?.text ?? "" }.filter {
            division ?? $1 == $1
        }
    }

    func check(at pointer: String, _ checks: inout KindChecks) async throws {
        for (side, selection) in [("include", include), ("exclude", exclude)] {
            for (kind, ids) in [
                ("agents", selection.agents), ("groups", selection.groups), ("queues", selection.queues),
                ("skills", selection.skills),
            ] {
                for (index, id) in ids.enumerated() where checks.problems.count < 20 {
                    try await checks.expectInCluster(kind, id, at: "\(pointer)/\(side)/\(kind)/\(index)")
                }
            }
        }
    }
}

extension Principal {
    /// Returns the division of an agent whom the user may manage.
    func division(ofAgent id: String, at pointer: String, _ services: Services) async throws -> String {
        do {
            let division = try await services.cluster.client(for: self).agent(id).division ?? ""
            if seesAllDivisions || divisions.contains(division) { return division }
        } catch let error as TandemError where error.status == 404 || error.status == 403 {
            // The same refusal as for another division.
        }
        throw Problem.invalid(pointer, "names no agent of your divisions")
    }
}

extension String {
    /// Other schemes could run a script when the link is opened.
    var isWebAddress: Bool { fits(pattern: "https?://[^\\s/]+[^\\s]*") }
}
