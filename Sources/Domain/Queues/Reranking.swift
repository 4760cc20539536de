internal import Primitives

/// New rules of rank on their way into force, a slice of tickets at a time (routing-semantics 1).
///
/// Tickets and line are built a second time beside those that are served, and take their place once they are whole. What
/// is of no more use is taken apart in slices too, since freeing it costs as much as it is long.
///
/// Invariants: `built` holds exactly the queue's tickets before `next`, ranked by `rules`; nothing is built while
/// something is spent, so that there are never more than two lines.
struct Reranking: Sendable, Equatable {
    /// Tickets, and the line of those among them that wait.
    struct Ranked: Sendable, Equatable {
        var tickets = TicketTable()
        var line = WaitingLine()

        fileprivate mutating func add(_ queued: QueuedTicket, by rules: RankRules) {
            var queued = queued
            queued.rerank(by: rules)
            tickets.set(queued)
            if queued.isInLine { line.enter(queued) }
        }

        fileprivate mutating func remove(_ queued: QueuedTicket) {
            tickets.remove(queued)
            if queued.isInLine { line.leave(queued) }
        }
    }

    /// The most tickets of one slice.
    static let sliceLimit = 128
    /// From one slice to the next: the loop has others to serve, on each replica.
    static let pause = TimeSpan.milliseconds(4)

    private(set) var rules: RankRules
    /// Of the next slice.
    private(set) var due: Instant
    private var next = TicketKey.least
    private var built = Ranked()
    /// Neither written nor compared: who began with a snapshot has nothing to free, and only counts along.
    private var spent = Ranked()
    private var spentCount: UInt32 = 0

    init(to rules: RankRules, at time: Instant) { (self.rules, due) = (rules, time + Self.pause) }

    static func == (left: Reranking, right: Reranking) -> Bool {
        (left.rules, left.due, left.next, left.spentCount) == (right.rules, right.due, right.next, right.spentCount)
            && left.built == right.built
    }

    /// Whether nothing is left to do in a queue that ranks so.
    func isOver(under present: RankRules) -> Bool { spentCount == 0 && rules == present }

    /// These rules are wanted instead; what was built for others is given up.
    mutating func turn(to rules: RankRules) {
        guard rules != self.rules else { return }
        self.rules = rules
        if next != .least { startOver(spending: built) }
    }

    /// A ticket of the queue is so now; nil: it is gone.
    mutating func follow(_ key: TicketKey, _ queued: QueuedTicket?) {
        guard key < next else { return }
        if let before = built.tickets[key] { built.remove(before) }
        if let queued { built.add(queued, by: rules) }
    }

    /// Does one slice.
    /// - Returns: what takes the place of `served`, once it is whole.
    mutating func advance(by count: Int, beside served: Ranked, at time: Instant) -> Ranked? {
        let count = min(max(1, count), Self.sliceLimit)
        due = time + Self.pause
        guard spentCount == 0 else {
            for queued in spent.tickets.first(count, from: .least) { spent.remove(queued) }
            spentCount -= min(spentCount, UInt32(count))
            return nil
        }
        let found = served.tickets.first(count + 1, from: next)
        for queued in found.prefix(count) { built.add(queued, by: rules) }
        guard found.count <= count else {
            next = found[count].key
            return nil
        }
        let whole = built
        startOver(spending: served)
        return whole
    }

    private mutating func startOver(spending old: Ranked) {
        (spent, spentCount) = (old, UInt32(clamping: old.tickets.count))
        (built, next) = (Ranked(), .least)
    }

    /// Writes how far it has come; what was built follows from that and the queue's tickets.
    func encodeState(into writer: inout ByteWriter) {
        writer.write(rules)
        writer.write(due)
        writer.write(next.hash)
        writer.writeVariable(next.sequence)
        writer.writeVariable(UInt64(spentCount))
    }

    init(decodingState reader: inout ByteReader, of tickets: TicketTable) throws(WireError) {
        rules = try reader.read()
        due = try reader.readInstant()
        next = TicketKey(hash: try reader.read(UInt64.self), sequence: try reader.readVariable())
        spentCount = try reader.readVariable32()
        for queued in tickets.lazyValues { follow(queued.key, queued) }
    }
}
