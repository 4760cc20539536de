import Primitives
import Routing
import Testing

/// New rules of rank in a queue of more than one slice. The bench holds each state against its snapshot.
@Suite struct RerankingTests {
    /// Who came later has the higher priority, which counts for nothing yet.
    private func make(_ count: Int = 20, slice: Int? = 4) -> Bench<QueueState> {
        var queue = Bench<QueueState>("sales")
        if let slice { queue.soft.ticketsPerSlice = slice }
        queue.setFactor(0)
        for number in 0..<count { queue.enqueue("c\(number)", priority: Int32(number)) }
        return queue
    }

    private let byAge = (0..<20).map { "c\($0)" }
    private let byPriority = (0..<20).map { "c\(19 - $0)" }

    @Test(arguments: [128, 129]) func `no more than one slice is ordered at once`(count: Int) {
        var queue = make(count, slice: nil)
        let events = queue.setFactor(60).events
        #expect(events.count == (count == 128 ? 1 : 2))
        #expect(queue.order.first == (count == 128 ? "c127" : "c0"))
        #expect(queue.finishSlices() == (count == 128 ? 0 : 4))
        #expect(queue.order.first == "c\(count - 1)")
    }

    @Test func `the old order holds until the new one is whole`() {
        var queue = make()
        queue.setFactor(60)
        for _ in 0..<5 {
            #expect(queue.order == byAge)
            #expect(queue.slice() == [.reranked(4)])
            // The next one has to wait.
            #expect(queue.give(.due).events.isEmpty)
        }
        #expect(queue.order == byPriority)
        // The old line is freed in as many.
        #expect(queue.finishSlices() == 5)
        #expect(queue.nextDue == nil)
    }

    @Test func `what is offered by the old order comes back to its place in the new`() throws {
        var queue = make()
        queue.setFactor(60)
        for _ in 0..<4 { queue.slice() }
        queue.give(.award(Ticket("c7"), reservation: 1, media: .chat, queue.snapshot("ann")))
        #expect(queue.state("c0") == .held)
        queue.slice()
        queue.give(.award(Ticket("c7"), reservation: 2, media: .chat, queue.snapshot("ann")))
        #expect(queue.state("c19") == .held)
        for key in ["c0", "c19"] { queue.give(.release(Ticket(key), attempt: 1, ann)) }
        #expect(queue.order == byPriority)
        let audit = try queue.audited()
        #expect(audit.count == 2 && audit.flaws.isEmpty)
    }

    @Test func `a change that is taken back never holds`() {
        var queue = make()
        queue.setFactor(60)
        for _ in 0..<4 { queue.slice() }
        queue.setFactor(0)
        for _ in 0..<4 {
            #expect(queue.slice() == [.reranked(4)])
            #expect(queue.order == byAge)
        }
        #expect(queue.finishSlices() == 0)
    }

    @Test func `settings with the same rules of rank lose no slice`() {
        var queue = make()
        for _ in 0..<5 {
            queue.setFactor(60)
            queue.slice()
        }
        #expect(queue.order == byPriority)
    }

    @Test func `a new leader goes on unasked`() {
        var queue = make()
        queue.setFactor(60)
        queue.slice()
        queue.failOver()
        #expect(queue.nextDue != nil)
        queue.passTime()
        #expect(queue.order == byPriority)
    }

    @Test(arguments: 1...12 as ClosedRange<UInt64>)
    func `whatever happens meanwhile, all stand in one order, and the last rules win`(seed: UInt64) throws {
        var random = SeededRandom(seed: seed)
        var queue = make(8)
        var priorities = Dictionary(uniqueKeysWithValues: (0..<8).map { ("c\($0)", Int32($0)) })
        var wanted: Int64 = 0
        for _ in 0..<150 {
            let (key, priority) = ("c\(random.pick(0...11))", Int32(random.pick(-5...5)))
            switch random.pick(0...9) {
            case 0:
                wanted = Int64(random.pick(0...3))
                queue.setFactor(wanted)
            case 1...2:
                priorities[key] = nil
                queue.give(.withdraw(Ticket(key), .abandon))
            case 3...6:
                if priorities.updateValue(priority, forKey: key) == nil {
                    queue.enqueue(key, priority: priority)
                } else {
                    queue.give(.change(Ticket(key), RoutingRequest(priority: priority)))
                }
            default: queue.slice()
            }
            let (line, factor) = (queue.line, queue.state.settings.rank.secondsPerPriorityPoint)
            let keys: [Int64] = line.map { $0.waitingSince.milliseconds - Int64($0.priority) * factor * 1_000 }
            #expect(keys == keys.sorted())
            #expect(line.count == priorities.count)
            #expect(line.allSatisfy { priorities[$0.ticket.conversation.key] == $0.priority })
        }
        queue.finishSlices()
        #expect(queue.state.settings.rank.secondsPerPriorityPoint == wanted)
        #expect(try queue.replayed() == queue.state)
    }
}

extension Bench<QueueState> {
    @discardableResult
    fileprivate mutating func setFactor(_ seconds: Int64) -> Said<QueueState> {
        let rank = RankRules(secondsPerPriorityPoint: seconds)
        let settings = QueueSettings(version: state.settings.version + 1, rank: rank, members: [Membership(ann)])
        return give(.configure(settings))
    }

    @discardableResult
    fileprivate mutating func slice() -> [QueueEvent] {
        wait(.milliseconds(4))
        return give(.due).events
    }

    /// - Returns: how many slices there were.
    @discardableResult
    fileprivate mutating func finishSlices() -> Int {
        var count = 0
        while count < 100, !slice().isEmpty { count += 1 }
        return count
    }
}
