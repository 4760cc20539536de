internal import JSONDocuments
import Routing

/// Work without a customer on the line, in JSON. Beneath it is a conversation, which may be read as one.
struct WorkItemBody {
    let item: ConversationBody

    static let states = ["queued", "alerting", "connected", "held", "parked", "disconnected"]

    var routingState: String {
        switch item.state {
        case "new", "scheduled", "waiting", "dialing": "queued"
        case "ended": "disconnected"
        case let state: state
        }
    }

    var body: JSONValue {
        let (view, work) = (item.view, item.view.work)
        return .fields([
            "id": .text(view.id.key), "name": .text(work.subject ?? ""), "division": .text(work.division),
            "createdAt": .time(view.created), "endedAt": .time(view.ended),
            "endReason": view.endReason.map { .text($0.description) }, "routingState": .text(routingState),
            "assignee": view.owner.map { .text($0.key) }, "queue": .text(work.queue.key),
            "priority": .integer(Int64(work.routing.priority)),
            "skills": .list(work.routing.skills.map(ConversationBody.skill)),
            "attributes": ConversationBody.object(work.attributes), "externalTag": work.externalID.map { .text($0) },
            "segments": .list(item.segments.map(\.body)),
        ])
    }
}
