import AppCore
import Foundation
import TandemSDK

/// An agent's activity from the cluster, with the start of the present status.
struct LiveAgent: APIModel {
    struct LiveWork: APIModel {
        let conversation: String
        let mediaType: String
        let state: String
    }

    struct List {
        let items: [LiveAgent]
        let total: Int
    }

    static let rules = [
        "statusSince": FieldRule(
            note: "The start of the routing status or, off queue, of the presence. Absent if unknown.")
    ]

    let id: String
    let name: String
    let queues: [String]
    let presence: String
    let routingStatus: String
    let inHand: [LiveWork]
    var statusSince: Date?

    var status: String { StatusTimes.status(presence: presence, routingStatus: routingStatus) }

    static func read(_ client: TandemClient, queue: String? = nil) async throws -> List {
        let activity = try await client.agentActivity(queue: queue)
        let agents = activity.items.map { agent in
            LiveAgent(
                id: agent.id, name: agent.name, queues: agent.queues, presence: agent.presence.rawValue,
                routingStatus: agent.routingStatus.rawValue,
                inHand: agent.inHand.map {
                    LiveWork(conversation: $0.conversation, mediaType: $0.mediaType, state: $0.state)
                })
        }
        return List(items: agents, total: activity.total)
    }
}
