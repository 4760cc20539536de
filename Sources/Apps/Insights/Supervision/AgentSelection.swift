import AppCore
import Foundation
import JSONDocuments
import TandemSDK

/// The agents that a request for the wallboard lists, and their order.
struct AgentSelection {
    /// The routing statuses of agents on queue, then the presences of the others.
    private static let statuses = [
        "notResponding", "interacting", "communicating", "idle", "available", "busy", "break", "meal", "meeting",
        "training", "away", "offline",
    ]
    private static let usualLimit = 2_000
    static let query: [Schema.Field] = [
        .optional(
            "agentLimit", .integer(0...100_000), standard: .integer(Int64(usualLimit)),
            "The most agents to list. The counts always cover all."),
        .optional("agentName", .text(1...200), "Lists only the agents whose name contains this, in any case."),
        .optional("agentStatus", .choice(statuses), "Lists only the agents in this status, as staffing names it."),
        .optional(
            "agentSort", .choice(["name", "status", "time"].flatMap { [$0, "-\($0)"] }),
            "Orders the agents by name, status or time in status, and with a minus in reverse. By default by id."),
    ]

    let limit: Int
    private let queue: String?
    private let name: String?
    private let status: String?
    private let sort: String?
    private let isReversed: Bool

    init(_ query: [String: String]) {
        limit = query["agentLimit"].flatMap { Int($0) } ?? Self.usualLimit
        queue = query["queue"]
        name = query["agentName"]?.searchKey
        status = query["agentStatus"]
        sort = query["agentSort"].map { String($0.trimmingPrefix("-")) }
        isReversed = sort != query["agentSort"]
    }

    var needsTimes: Bool { sort == "time" }

    func includes(_ agent: AgentActivity, for viewer: Principal) -> Bool {
        viewer.seesInCluster(agent.division) && queue.map(agent.queues.contains) ?? true
            && (status == nil || status == agent.status) && name.map { agent.name.searchKey.contains($0) } ?? true
    }

    /// - Parameter starts: when the agents' statuses began. By time, those without one come last.
    func first(of agents: [AgentActivity], starts: [String: Date]) -> [AgentActivity] {
        let sign: Double = isReversed ? -1 : 1
        let keys = agents.map { agent -> (Double, String, String) in
            let rank: Double? =
                switch sort {
                case "status": Self.statuses.firstIndex(of: agent.status).map { Double($0) }
                case "time": starts[agent.id].map { -$0.timeIntervalSince1970 }
                default: nil
                }
            return (rank.map { $0 * sign } ?? .infinity, sort == nil ? "" : agent.name.searchKey, agent.id)
        }
        var order = agents.indices.sorted { keys[$0] < keys[$1] }
        if sort == "name", isReversed { order.reverse() }
        return order.prefix(limit).map { agents[$0] }
    }
}
