import JSONDocuments
import TandemSDK

/// A queue as an agent's desktop lists it.
package struct QueueCount: Encodable, Equatable, Sendable {
    package let id: String
    package let name: String
    package let mediaTypes: [String]
    package let waiting: Int

    init(_ queue: AgentQueue) {
        id = queue.id
        name = queue.name
        mediaTypes = queue.mediaTypes.map(\.rawValue)
        waiting = queue.waiting
    }

    package var json: JSONValue {
        [
            "id": .text(id), "name": .text(name), "mediaTypes": .list(mediaTypes.map { .text($0) }),
            "waiting": .integer(Int64(waiting)),
        ]
    }
}
