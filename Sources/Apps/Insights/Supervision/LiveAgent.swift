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

    static let rules = [
        "statusSince": FieldRule(
            note: "The start of the routing status or, off queue, of the presence. Absent if unknown.")
    ]

    let id: String
    let name: String
    let queues: [String]
    let presence: String
    let awayReason: String?
    let routingStatus: String
    let inHand: [LiveWork]
    let statusSince: Date?
}

extension LiveAgent {
    /// Leaves out memberships and work in other queues than the visible ones.
    init(_ agent: AgentActivity, since: Date?, awayReason: String?, visibleQueues: Set<String>) {
        self.init(
            id: agent.id, name: agent.name, queues: agent.queues.filter(visibleQueues.contains),
            presence: agent.presence.rawValue, awayReason: awayReason,
            routingStatus: agent.routingStatus.rawValue,
            inHand: agent.inHand.filter { visibleQueues.contains($0.queue) }.map {
                LiveWork(conversation: $0.conversation, mediaType: $0.mediaType, state: $0.state)
            }, statusSince: since)
    }
}
