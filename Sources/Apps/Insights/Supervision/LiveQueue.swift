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
        var queues = try await client.queueActivity(
            queue: queue, mediaType: mediaType.map(MediaType.init), from: from
        ).map { try LiveQueue($0) }
        guard let agents, agents.items.count == agents.total else { return queues }
        var staff: [String: Int] = [:]
        for agent in agents.items where !["offQueue", "notResponding"].contains(agent.routingStatus) {
            for id in agent.queues { staff[id, default: 0] += 1 }
        }
        for index in queues.indices { queues[index].agentsOnQueue = staff[queues[index].id] ?? 0 }
        return queues
    }
}

extension LiveQueue {
    private init(_ queue: QueueActivity) throws {
        let row = queue.statistics
        guard let offered = row.offered, let answered = row.answered, let leftQueue = row.leftQueue else {
            throw Problem.unavailable("The cluster returned no counts for the queue \(queue.id).")
        }
        self.init(
            id: queue.id, name: queue.name, division: queue.division, waiting: queue.waiting,
            connected: queue.connected, longestWaitSeconds: queue.longestWaitSeconds, complete: queue.complete,
            statistics: LiveStatistics(
                offered: offered, answered: answered, leftQueue: leftQueue, serviceLevel: row.serviceLevel,
                abandonRate: row.abandonRate, averageSpeedOfAnswerSeconds: row.averageSpeedOfAnswerSeconds,
                averageHandleSeconds: row.averageHandleSeconds))
    }
}
