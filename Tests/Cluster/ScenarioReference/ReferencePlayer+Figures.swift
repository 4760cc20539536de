import Primitives
import Routing
import Scenarios

extension ReferencePlayer {
    /// Section 9: the wait that a new interaction is told; nil where nothing can be told.
    func estimate(_ item: Int) -> Double? {
        let able = possible(item).filter { takes($0.agent, items[item].media) }
        guard !able.isEmpty else { return nil }
        if !eligible(item).isEmpty { return 0 }
        let gap = wait(rules(of: item), items[item].media, position: 1, agents: able.map(\.agent))
        return gap.map { $0 > 0 ? competingWait(item, gap: $0) : 0 }
    }

    /// The members who are on queue and respond.
    func present(in queue: Scenario.Queue) -> [Int] {
        queue.members.compactMap { place(of: $0.agent) }.filter { agents[$0].isOnQueue && !agents[$0].isNotResponding }
    }

    /// Section 6: whether the medium fits an agent who has no other work.
    func takes(_ agent: Int, _ media: MediaType) -> Bool {
        let rules = agents[agent].utilization
        return rules.mode == .weighted ? rules[media].weight <= rules.capacity : rules[media].maximum > 0
    }

    private func wait(_ queue: Scenario.Queue, _ media: MediaType, position: Int, agents: [Int]) -> Double? {
        let recent = ledger.samples.filter {
            $0.queue == queue.id && $0.media == media && $0.at + .seconds(1_800) >= now
        }
        let assumed = queue.assumedHandle[media]?.seconds
        let mean = recent.isEmpty ? nil : recent.reduce(0) { $0 + $1.length.seconds } / Double(recent.count)
        guard let handle = recent.count >= 5 ? mean : assumed ?? mean else { return nil }
        return Double(position) * handle / (agents.reduce(0) { $0 + share(of: $1, for: queue.id) } / 1_000)
    }

    /// Section 9: the thousandths of an agent's time that go to a queue, as decision 0022 reads it.
    func share(of agent: Int, for queue: QueueID) -> Double {
        let id = agents[agent].plan.id
        let served = queues.values.filter { queue in
            queue.members.contains { $0.agent == id }
                || queue.routing.method.groups.contains { scenario.groups[$0, default: []].contains(id) }
        }.map(\.id)
        let halfHour = Int64(1_800_000_000)
        let from = (agents[agent].lastEnd.microseconds / halfHour - 1) * halfHour
        let recent = ledger.samples.filter {
            $0.agent == agent && served.contains($0.queue) && $0.at.microseconds >= from
        }
        let total = recent.reduce(TimeSpan.zero) { $0 + $1.length }
        guard served.contains(queue), total >= .seconds(300) else { return 1_000 }
        let here = recent.filter { $0.queue == queue }.reduce(TimeSpan.zero) { $0 + $1.length }
        return max(50, (Double(here.microseconds) * 1_000 / Double(total.microseconds)).rounded())
    }

    /// Section 4: whether a conditional rule holds now. An unknown metric is false.
    func holds(_ rule: ConditionalRule, for media: MediaType) -> Bool {
        guard let queue = queues[rule.queue] else { return false }
        let line = items.count { $0.phase == .waiting && $0.queue == queue.id }
        let found: Double?
        switch rule.metric {
        case .waiting: found = Double(line)
        case .serviceLevel: found = ledger.serviceLevelOfHalfHour(queue.id, at: now).map { $0 * 100 }
        case .ewt:
            let present = present(in: queue).filter { takes($0, media) }
            found = present.isEmpty ? nil : wait(queue, media, position: line + 1, agents: present)
        }
        guard let found else { return false }
        switch rule.comparison {
        case .lessThan: return found < rule.value
        case .lessThanOrEqual: return found <= rule.value
        case .greaterThan: return found > rule.value
        case .greaterThanOrEqual: return found >= rule.value
        }
    }

    /// Section 10: what is counted.
    struct Ledger {
        struct Sample {
            var queue: QueueID
            var media: MediaType
            var length: TimeSpan
            var agent: Int
            var at: Instant
        }

        /// What counts for the service level, at its own time.
        struct Mark {
            enum Kind {
                case left, shortAbandon, answeredInTime
            }

            var kind: Kind
            var queue: QueueID
            var at: Instant
        }

        var counts = ScenarioResult.Statistics()
        var arrivals: [Arrival] = []
        /// The queue entries whose wait has not ended, by item.
        private var entries: [Int: (queue: Scenario.Queue, media: MediaType)] = [:]
        /// The items that were transferred to a colleague, which is no entry.
        private var passedOn: Set<Int> = []
        var samples: [Sample] = []
        private var marks: [Mark] = []
        private var waits: [TimeSpan] = []
        private var answerWaits: [TimeSpan] = []
        private var onQueue = TimeSpan.zero
        private var busy = TimeSpan.zero
        /// The same until the last event that was told.
        private var settled = (onQueue: TimeSpan.zero, busy: TimeSpan.zero)

        static let shortAbandon = TimeSpan.seconds(5)

        mutating func offered(
            _ item: Int, _ queue: Scenario.Queue, _ media: MediaType, at now: Instant, isPassedOn: Bool = false
        ) {
            guard !isPassedOn else { return passedOn.formUnion([item]) }
            passedOn.remove(item)
            counts.offered += 1
            left(item, at: now)
            entries[item] = (queue, media)
        }

        /// Ends the item's wait, if it has one.
        mutating func left(_ item: Int, at now: Instant) {
            guard let (queue, media) = entries.removeValue(forKey: item) else { return }
            if target(queue, media) != nil { marks.append(Mark(kind: .left, queue: queue.id, at: now)) }
        }

        mutating func answered(
            _ item: Int, _ queue: Scenario.Queue, _ media: MediaType, after wait: TimeSpan, at now: Instant
        ) {
            guard !passedOn.contains(item) else { return }
            counts.answered += 1
            left(item, at: now)
            waits.append(wait)
            answerWaits.append(wait)
            if let target = target(queue, media), wait <= target {
                marks.append(Mark(kind: .answeredInTime, queue: queue.id, at: now))
            }
        }

        /// An agent had taken it, and called in vain.
        mutating func notReached(
            _ item: Int, _ queue: Scenario.Queue, _ media: MediaType, after wait: TimeSpan, at time: Instant
        ) {
            guard !passedOn.contains(item) else { return offered(item, queue, media, at: time) }
            counts.answered -= 1
            entries[item] = (queue, media)
            let exit = marks.lastIndex { $0.kind == .left && $0.queue == queue.id && $0.at == time }
            if let exit, target(queue, media) != nil { marks.remove(at: exit) }
            if let place = answerWaits.lastIndex(of: wait) { answerWaits.remove(at: place) }
            if wait == .zero, let place = waits.lastIndex(of: wait) { waits.remove(at: place) }
            let mark = marks.lastIndex { $0.kind == .answeredInTime && $0.queue == queue.id && $0.at == time }
            if let mark, target(queue, media).map({ wait <= $0 }) ?? false { marks.remove(at: mark) }
        }

        /// Somebody had answered, but not for long.
        mutating func neverJoined(_ item: Int, after wait: TimeSpan) {
            if wait > .zero, !passedOn.contains(item) { waits.append(wait) }
        }

        mutating func abandoned(
            _ item: Int, _ queue: Scenario.Queue, _ media: MediaType, after wait: TimeSpan, at now: Instant
        ) {
            guard !passedOn.contains(item) else { return }
            counts.abandoned += 1
            waits.append(wait)
            guard wait < Self.shortAbandon else { return }
            counts.shortAbandons += 1
            if target(queue, media) != nil { marks.append(Mark(kind: .shortAbandon, queue: queue.id, at: now)) }
        }

        mutating func handled(_ queue: QueueID, _ media: MediaType, _ length: TimeSpan, by agent: Int, at now: Instant)
        {
            samples.append(Sample(queue: queue, media: media, length: length, agent: agent, at: now))
        }

        /// Nothing changes between two instants.
        mutating func pass(from: Instant, to: Instant, _ agents: [Agent]) {
            for agent in agents where agent.isOnQueue {
                onQueue = onQueue + (to - from)
                if agent.works.contains(where: \.isInHand) { busy = busy + (to - from) }
            }
        }

        mutating func settle() { settled = (onQueue, busy) }

        private func target(_ queue: Scenario.Queue, _ media: MediaType) -> TimeSpan? {
            if let target = queue.serviceLevel[media] { return target }
            switch media {
            case .voice, .chat, .message: return .seconds(20)
            case .email: return .seconds(86_400)
            case .callback, .social, .workitem: return nil
            }
        }

        private func serviceLevel(_ marks: [Mark]) -> Double? {
            let left = marks.count { $0.kind == .left } - marks.count { $0.kind == .shortAbandon }
            return left > 0 ? Double(marks.count { $0.kind == .answeredInTime }) / Double(left) : nil
        }

        func serviceLevelOfHalfHour(_ queue: QueueID, at now: Instant) -> Double? {
            let halfHour = Int64(1_800_000_000)
            return serviceLevel(
                marks.filter { $0.queue == queue && $0.at.microseconds / halfHour == now.microseconds / halfHour })
        }

        var statistics: ScenarioResult.Statistics {
            var figures = counts
            let left = counts.offered - entries.count
            if left > 0 { figures.abandonRate = Double(counts.abandoned) / Double(left) }
            if !answerWaits.isEmpty {
                figures.averageSpeedOfAnswerSeconds =
                    answerWaits.reduce(TimeSpan.zero) { $0 + $1 }.seconds / Double(answerWaits.count)
            }
            figures.longestWaitSeconds = waits.max()?.seconds
            figures.serviceLevel = serviceLevel(marks)
            if settled.onQueue > .zero { figures.occupancy = settled.busy.seconds / settled.onQueue.seconds }
            return figures
        }
    }
}
