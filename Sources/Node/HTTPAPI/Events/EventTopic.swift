import Cluster
internal import JSONDocuments
import Primitives

/// What a reader wants to hear of: one entity, or all of a kind; or the figures of a queue.
struct EventTopic: Sendable, Hashable {
    static let kinds: [EntityKind] = [.queue, .agent, .conversation]
    private static let figures = "statistics"
    /// The form of a list.
    static let listPattern = {
        let one = #"((queue|agent|conversation):(\*|[A-Za-z0-9._-]{1,64})|statistics:[A-Za-z0-9._-]{1,64})"#
        return "^\(one)(,\(one))*$"
    }()
    /// Topics of one stream.
    static let limit = 100

    let kind: EntityKind
    /// Nil for all.
    let key: String?
    /// Only what the queue counts, not what happens to it.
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
