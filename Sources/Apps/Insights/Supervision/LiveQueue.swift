import AppCore
import TandemSDK

/// A queue's activity from the cluster, with its staffing and the thresholds that it breaches.
struct LiveQueue: APIModel {
    struct LiveStatistics: APIModel {
        let offered: Int
        let answered: Int
        let leftQueue: Int
        let serviceLevel: Double?
        let abandonRate: Double?
        let averageSpeedOfAnswerSeconds: Double?
        let averageHandleSeconds: Double?
    }

    static let rules = [
        "complete": FieldRule(note: "False above 5,000 open interactions: the load can then be higher than shown."),
        "agentsOnQueue": FieldRule(
            note: "Members who are on queue and responding. Absent if not all agents were read."),
    ]

    let id: String
    let name: String
    let division: String
    let waiting: Int
    let connected: Int
    let longestWaitSeconds: Double
    let complete: Bool
    let statistics: LiveStatistics
    var agentsOnQueue: Int?
    var breaches: [ThresholdBreach]?

    static func read(
        _ client: TandemClient, queue: String? = nil, mediaType: String?, from: String? = nil, agents: LiveAgent.List?
    ) async throws -> [LiveQueue] {
        var queues = try await client.get(
            ["activity", "queues"], query: ["queue": queue, "mediaType": mediaType, "from": from],
            as: ItemList<LiveQueue>.self
        ).items
        guard let agents, agents.items.count == agents.total else { return queues }
        var staff: [String: Int] = [:]
        for agent in agents.items where !["offQueue", "notResponding"].contains(agent.routingStatus) {
            for id in agent.queues { staff[id, default: 0] += 1 }
        }
        for index in queues.indices { queues[index].agentsOnQueue = staff[queues[index].id] ?? 0 }
        return queues
    }
}
