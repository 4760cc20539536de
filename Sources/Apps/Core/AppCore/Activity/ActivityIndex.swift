import Foundation
import TandemSDK

/// The queues with their members and counts, and the revision at which each queue and agent last changed.
package struct ActivityIndex: Sendable {
    /// Counts the responses that were applied. A reader that has seen nothing is at 0.
    package private(set) var revision = 0
    /// The cluster's time at the last response.
    package private(set) var asOf = Date.distantPast
    private(set) var position: String?
    private(set) var configurationVersion = 0
    private var resetRevision = 0
    private var counts: [String: QueueCount] = [:]
    private var members: [String: Set<String>] = [:]
    private var queuesOfAgent: [String: Set<String>] = [:]
    private var queueRevisions: [String: Int] = [:]
    private var agentRevisions: [String: Int] = [:]
    private var lastAgentRevision = 0
    /// The changes of `counts` alone. Most events of a well-staffed queue leave it the same.
    private var countRevisions: [String: Int] = [:]

    package init() {}

    package mutating func apply(_ changes: ActivityChanges) {
        let next = revision + 1
        if changes.reset {
            self = ActivityIndex()
            resetRevision = next
        }
        revision = next
        position = changes.next
        configurationVersion = changes.configurationVersion
        asOf = changes.asOf
        for id in changes.removedQueues { store(nil, members: [], of: id) }
        for queue in changes.queues { store(QueueCount(queue.summary), members: queue.members, of: queue.summary.id) }
        for id in changes.agents { touch(agent: id) }
    }

    /// Returns the queues that have changed or were deleted, or nil if any may have.
    package func queues(changedAfter known: Int) -> [String]? {
        known < resetRevision ? nil : queueRevisions.filter { $0.value > known }.keys.sorted()
    }

    /// Returns the agents whose document, memberships or status have changed, or nil if any may have.
    package func agents(changedAfter known: Int) -> [String]? {
        if known < resetRevision { return nil }
        return known < lastAgentRevision ? agentRevisions.filter { $0.value > known }.keys.sorted() : []
    }

    /// Returns the agents for whom ``queues(of:)`` may have changed, or nil for all.
    package func agents(withCountsChangedAfter known: Int) -> Set<String>? {
        agents(changedAfter: known).map { changed in
            countRevisions.filter { $0.value > known }.reduce(into: Set(changed)) {
                $0.formUnion(members[$1.key] ?? [])
            }
        }
    }

    package func count(of queue: String) -> QueueCount? { counts[queue] }

    package func members(of queue: String) -> Set<String> { members[queue] ?? [] }

    /// Returns an agent's queues by name.
    package func queues(of agent: String) -> [QueueCount] {
        (queuesOfAgent[agent] ?? []).compactMap { counts[$0] }.map { (order: ($0.name.lowercased(), $0.id), queue: $0) }
            .sorted { $0.order < $1.order }.map(\.queue)
    }

    private mutating func store(_ count: QueueCount?, members list: [String]?, of id: String) {
        queueRevisions[id] = revision
        if counts[id] != count { countRevisions[id] = revision }
        counts[id] = count
        guard let list else { return }
        let new = Set(list)
        for agent in new.symmetricDifference(members.updateValue(new, forKey: id) ?? []) {
            queuesOfAgent[agent, default: []].formSymmetricDifference([id])
            touch(agent: agent)
        }
    }

    private mutating func touch(agent: String) {
        agentRevisions[agent] = revision
        lastAgentRevision = revision
    }
}
