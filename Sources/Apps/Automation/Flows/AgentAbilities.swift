import AppCore
import JSONDocuments
import Reporting
import TandemSDK

/// The skills and media of all agents, which are read again after a change of the configuration.
struct AgentAbilities: Sendable {
    struct Ability: Sendable {
        /// The level of each skill.
        let skills: [String: Double]
        /// The agent's utilization leaves no capacity for these, even without other work.
        let refusedMedia: Set<MediaType>

        func meets(_ request: SkillRequest) -> Bool {
            guard let level = skills[request.skill] else { return false }
            return level >= request.minimumProficiency ?? 0 && level <= request.maximumProficiency ?? .infinity
        }
    }

    /// Pages of 500.
    private static let pageLimit = 100

    private let services: Services
    private let lists = DerivedFromConfiguration<Bool, [String: Ability]>()

    init(_ services: Services) { self.services = services }

    /// Returns each agent's ability, by the agent's id.
    func all() async throws -> [String: Ability] {
        try await lists.value(for: true, services) { [cluster = services.activity.cluster] in
            let shared = try await cluster.exportedDocuments(kind: "utilization", after: nil).items.first
            var abilities: [String: Ability] = [:]
            var cursor: String?
            for _ in 0..<Self.pageLimit {
                let page = try await cluster.exportedDocuments(kind: "agents", after: cursor)
                for agent in page.items {
                    let levels: [(String, Double)] = agent.items(at: "skills").map {
                        ($0.string(at: "skill") ?? "", $0["proficiency"]?.number ?? 1)
                    }
                    abilities[agent.string(at: "id") ?? ""] = Ability(
                        skills: Dictionary(levels, uniquingKeysWith: max),
                        refusedMedia: MediaType.refused(by: agent, utilization: shared))
                }
                cursor = page.nextCursor
                if cursor == nil { break }
            }
            return abilities
        }
    }
}
