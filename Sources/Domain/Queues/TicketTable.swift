internal import Primitives

/// The key of a ticket in a queue's internal tables. It holds only numbers, so copying needs no reference counting.
struct TicketKey: Sendable, Hashable, Comparable {
    /// The hash of the conversation id. Different conversations can collide.
    let hash: UInt64
    /// The sequence number given at enqueue, which is unique in the queue.
    let sequence: UInt64

    static let least = TicketKey(hash: 0, sequence: 0)

    static func hash(_ conversation: ConversationID) -> UInt64 { StableHash.of(key: conversation.compactKey) }

    static func < (left: TicketKey, right: TicketKey) -> Bool {
        left.hash != right.hash ? left.hash < right.hash : left.sequence < right.sequence
    }
}

/// The tickets of a queue. Each is boxed, so that changing one does not copy its neighbours.
public struct TicketTable: Sendable, Equatable {
    private var tickets = TreeMap<TicketKey, Shared<QueuedTicket>>()
    public private(set) var census = TicketCensus()
    /// These counts spare a backlog of work items a scan at each change of hours or members.
    private var serviceLineCount = 0
    private var aimedCount = 0
    private(set) var typedItemCount = 0
    /// The tickets that rank as younger than they are.
    private(set) var setBackCount = 0

    init() {}

    public subscript(ticket: Ticket) -> QueuedTicket? {
        var found: Shared<QueuedTicket>?
        let hash = TicketKey.hash(ticket.conversation)
        forEach(from: TicketKey(hash: hash, sequence: 0)) { key, queued in
            if key.hash == hash, queued.value.ticket == ticket { found = queued }
            return key.hash == hash && found == nil
        }
        return found?.value
    }

    subscript(key: TicketKey) -> QueuedTicket? { tickets[key]?.value }

    public var isEmpty: Bool { tickets.isEmpty }
    public var count: Int { tickets.count }
    public var keys: [Ticket] { lazyValues.map(\.ticket) }
    /// All tickets, in an order that is the same on every replica.
    public var values: [QueuedTicket] { tickets.values.map { $0.value } }

    /// The same tickets, each copied only when it is read.
    var lazyValues: some Sequence<QueuedTicket> { tickets.values.lazy.map { $0.value } }
    /// The tickets that arrived at a service line.
    var fromServiceLines: [QueuedTicket] { serviceLineCount == 0 ? [] : filter { $0.routing.line != nil } }
    /// The tickets that wait for named agents.
    var aimed: [QueuedTicket] { aimedCount == 0 ? [] : filter { $0.progress.stage < .own } }

    private func filter(_ isWanted: (QueuedTicket) -> Bool) -> [QueuedTicket] {
        var found: [QueuedTicket] = []
        tickets.forEach { _, queued in
            if isWanted(queued.value) { found.append(queued.value) }
            return true
        }
        return found
    }

    /// Visits a conversation's tickets, oldest first, until `body` returns false.
    func forEach(of conversation: ConversationID, _ body: (QueuedTicket) -> Bool) {
        let hash = TicketKey.hash(conversation)
        forEach(from: TicketKey(hash: hash, sequence: 0)) { key, queued in
            key.hash == hash && (queued.value.ticket.conversation != conversation || body(queued.value))
        }
    }

    /// Visits the tickets after those of this conversation, or all tickets for nil, until `body` returns false.
    func forEach(after conversation: ConversationID?, _ body: (QueuedTicket) -> Bool) {
        let last = conversation.map { TicketKey(hash: TicketKey.hash($0), sequence: .max) }
        forEach(from: last ?? TicketKey(hash: 0, sequence: 0)) { body($1.value) }
    }

    /// Returns up to `limit` tickets, starting at this key. A limit below 1 counts as 1.
    func first(_ limit: Int, from key: TicketKey) -> [QueuedTicket] {
        var found: [QueuedTicket] = []
        forEach(from: key) { _, queued in
            found.append(queued.value)
            return found.count < limit
        }
        return found
    }

    private func forEach(from first: TicketKey, _ body: (TicketKey, Shared<QueuedTicket>) -> Bool) {
        var key = first
        while let next = tickets.first(from: key), body(next.key, next.value), next.key.sequence < .max {
            key = TicketKey(hash: next.key.hash, sequence: next.key.sequence + 1)
        }
    }

    mutating func set(_ queued: QueuedTicket) {
        if let old = tickets.set(queued.key, Shared(queued)) { count(old.value, as: -1) }
        count(queued, as: 1)
    }

    mutating func remove(_ queued: QueuedTicket) {
        if let old = tickets.remove(queued.key) { count(old.value, as: -1) }
    }

    private mutating func count(_ queued: QueuedTicket, as step: Int) {
        census.add(step, in: queued.state)
        if queued.routing.line != nil { serviceLineCount += step }
        if queued.progress.stage < .own { aimedCount += step }
        if queued.ticket.conversation.isTypedWorkItem { typedItemCount += step }
        if queued.routing.ageOffset < .zero { setBackCount += step }
    }
}
