import Primitives
import Routing

/// What of all notices one reader of events gets: what it asked for, as far as it may see it.
struct EventFilter: Sendable {
    let topics: [EventTopic]
    let principal: Principal
    /// The queues whose figures it wants.
    let countedQueues: Set<QueueID>

    init(topics: [EventTopic], principal: Principal) {
        (self.topics, self.principal) = (topics, principal)
        countedQueues = Set(topics.filter(\.isStatistics).compactMap { $0.key.map { QueueID($0) } })
    }

    var isForOneAgent: Bool { topics.count == 1 && topics[0].kind == .agent && topics[0].key != nil }

    /// Whether a notice is of interest, to be told or to look at what it may have changed.
    func concerns(_ notice: Notice) -> Bool {
        if notice.entity.kind == .queue, countedQueues.contains(QueueID(notice.entity.key)) { return true }
        return sees(notice)
    }

    func sees(_ notice: Notice) -> Bool {
        guard topics.contains(where: { $0.covers(notice.entity) }) else { return false }
        let isOwn = notice.entity.kind == .agent && principal.agent?.key == notice.entity.key
        switch notice.audience {
        case .agentSession: return isOwn
        // A session learns of its work through offers; its status would wake it once more for each conversation.
        case .topic where isOwn && isForOneAgent: return notice.name != "agent.status"
        case .topic: return isOwn || principal.sees(division: notice.division)
        }
    }
}
