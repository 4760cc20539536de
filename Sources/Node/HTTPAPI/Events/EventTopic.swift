import Cluster
internal import JSONDocuments
import Primitives

/// A subscription: the events of one entity or of all entities of a kind, or the statistics of a queue.
struct EventTopic: Sendable, Hashable {
    static let kinds: [EntityKind] = [.queue, .agent, .conversation]
    private static let figures = "statistics"
    /// The pattern of a list of topics.
    static let listPattern = {
        let one = #"((queue|agent|conversation):(\*|[A-Za-z0-9._-]{1,64})|statistics:[A-Za-z0-9._-]{1,64})"#
        return "^\(one)(,\(one))*$"
    }()
    /// The most topics of one stream.
    static let limit = 100

    let kind: EntityKind
    /// Nil for all.
    let key: String?
    /// Whether the topic is the queue's statistics instead of its events.
    var isStatistics = false

    /// Reads `queue:q1,agent:a1,conversation:*,statistics:q1`.
    static func list(_ text: String) throws(Problem) -> [EventTopic] {
        var topics: [EventTopic] = []
        for part in text.split(separator: ",", omittingEmptySubsequences: false) {
            let sides = part.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
            if sides.count == 2, sides[0] == figures, String(sides[1]).isIdentifier {
                topics.append(EventTopic(kind: .queue, key: String(sides[1]), isStatistics: true))
                continue
            }
            guard sides.count == 2, let kind = kinds.first(where: { $0.description == sides[0] }),
                sides[1] == "*" || String(sides[1]).isIdentifier
            else {
                throw .malformed(
                    "'\(part.prefix(80))' is no topic: write queue:ID, agent:ID, conversation:ID, or * for these IDs, "
                        + "or statistics:ID for the figures of a queue")
            }
            topics.append(EventTopic(kind: kind, key: sides[1] == "*" ? nil : String(sides[1])))
        }
        guard topics.count <= limit else { throw .malformed("A stream takes at most \(limit) topics") }
        return topics
    }

    func covers(_ entity: EntityID) -> Bool {
        !isStatistics && entity.kind == kind && key.map { $0 == entity.key } ?? true
    }
}
