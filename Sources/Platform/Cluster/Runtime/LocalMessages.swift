internal import Primitives

/// A leader's undelivered messages between the entities of its shard. Each list has its oldest message first.
struct LocalMessages {
    /// Beyond this many deferred messages, soft messages travel like those for other shards.
    static let deferredLimit = 65_536

    /// The progress of ``ShardCore/registerResidents()``.
    enum Registration { case due, sent, failed }

    /// Soft messages that exceeded the bound of an earlier input.
    var deferred: ArraySlice<Outgoing> = []
    /// The messages after the mark of the shard's stream to itself, including those of uncommitted records.
    private(set) var streamed: ArraySlice<StreamMessage> = []
    /// The number of those messages for each queue and agent.
    private(set) var streamedTargets: [EntityID: Int] = [:]
    /// The entities for which ``ShardEffect/locate(_:)`` was requested since the last tick.
    var locating: Set<EntityID> = []
    var registration = Registration.due
    /// The messages that follow from the current input. These two lists are empty between inputs.
    var new: [Outgoing] = []
    var afterOthers: ArraySlice<Outgoing> = []
    /// While true, the open record must not be sealed: it has the causes of logged messages that are only in `new`.
    var isDelivering = false
    /// Whether ``ShardEffect/continueLocalMessages`` is requested or in progress.
    var isContinuing = false

    var hasNewMessages: Bool { !new.isEmpty || !afterOthers.isEmpty }

    mutating func add(_ message: Outgoing) {
        if message.delivery == .afterLocalMessages { afterOthers.append(message) } else { new.append(message) }
    }

    mutating func addStreamed(_ message: StreamMessage) {
        streamed.append(message.withoutRoute)
        if message.target.kind.isPlaceable { streamedTargets[message.target, default: 0] += 1 }
    }

    mutating func dropFirstStreamed() {
        if let target = streamed.first?.target, let count = streamedTargets[target] {
            streamedTargets[target] = count > 1 ? count - 1 : nil
        }
        // An empty slice would retain its storage.
        if streamed.count > 1 { streamed.removeFirst() } else { streamed = [] }
    }
}
