import Primitives
import Routing

/// Selects the events of one reader: those that it has subscribed to and may see.
struct EventFilter: Sendable {
    let topics: [EventTopic]
    let principal: Principal
    /// The queues whose statistics the reader has subscribed to.
    let countedQueues: Set<QueueID>
    /// The entity of a reader with one topic, such as an agent's session.
    private let onlyEntity: EntityID?

    init(topics: [EventTopic], principal: Principal) {
        self.topics = topics
        self.principal = principal
        countedQueues = Set(topics.filter(\.isStatistics).compactMap { $0.key.map { QueueID($0) } })
        onlyEntity = topics.count == 1 ? topics[0].key.map { EntityID(topics[0].kind, $0) } : nil
    }

    /// The entities of the topics, or nil if a topic covers a whole kind.
    var entities: Set<EntityID>? {
        let named = topics.compactMap { topic in topic.key.map { EntityID(topic.kind, $0) } }
        return named.count == topics.count ? Set(named) : nil
    }

    var isForOneAgent: Bool { topics.count == 1 && topics[0].kind == .agent && topics[0].key != nil }

    /// Whether an event is sent to the reader, or may have changed statistics that it follows.
    func concerns(_ notice: Notice) -> Bool {
        if notice.entity.kind == .queue, countedQueues.contains(QueueID(notice.entity.key)) { return true }
        return sees(notice)
    }

    /// Returns the offsets of the events that the reader sees, in order.
    func visibleOffsets(in notices: [Notice]) -> [Int] {
        (onlyEntity.map { notices.offsets(of: $0) } ?? Array(notices.indices)).filter { sees(notices[$0]) }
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

extension [Notice] {
    /// Finds an entity's events without copying the others. A placement group's batch has those of many agents.
    func offsets(of entity: EntityID) -> [Int] { indices.filter { self[$0].entity == entity } }
}
