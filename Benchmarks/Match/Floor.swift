import Primitives
import Routing

/// One queue and its agents, joined by words that arrive at once: the entities of a node, without conversations, network and disk.
/// Desktops answer each offer at once.
struct Floor {
    private struct Desk {
        var state: AgentState
        var soft = AgentState.freshSoft()
    }

    private(set) var queue = QueueState(key: "billing")
    private var view = QueueState.freshSoft()
    private var desks: [AgentID: Desk] = [:]
    private var random: SeededRandom
    private var words: [Outgoing] = []
    private(set) var now = Instant(microseconds: 1_760_000_000_000_000)
    /// Who has what, in the order in which it was connected.
    private(set) var connected: [(ticket: Ticket, agent: AgentID)] = []
    /// Processor time since the last ``settle()``, in microseconds.
    private(set) var spent = Spent()

    struct Spent {
        var queue = 0.0
        var agents = 0.0
        var offers = 0
        /// The longest decision of the queue.
        var longest = 0.0
    }

    init(seed: UInt64) { random = SeededRandom(seed: seed) }

    var id: QueueID { queue.id }
    var firstTimer: Instant? { queue.nextDue(soft: view) }

    mutating func wait(until time: Instant) { now = max(now, time) }

    /// Carries out one thing from outside, and all that follows from it.
    mutating func take(_ command: QueueCommand) -> Spent {
        spent = Spent()
        give(command)
        settle()
        return spent
    }

    mutating func take(_ command: AgentCommand, at agent: AgentID) -> Spent {
        spent = Spent()
        give(command, to: agent)
        settle()
        return spent
    }

    /// The contact at this place of ``connected`` is over.
    mutating func end(_ place: Int) -> Spent {
        connected.swapAt(place, connected.count - 1)
        return take(.withdraw(connected.removeLast().ticket, .end))
    }

    private mutating func settle() {
        while !words.isEmpty {
            let batch = words
            words = []
            for word in batch { deliver(word) }
        }
    }

    private mutating func deliver(_ word: Outgoing) {
        switch word.target.kind {
        case .queue: if let command = try? QueueCommand(decoding: word.payload) { give(command) }
        case .agent:
            if let command = try? AgentCommand(decoding: word.payload) { give(command, to: AgentID(word.target.key)) }
        default: break
        }
    }

    private mutating func give(_ command: QueueCommand) {
        let context = nextContext()
        let (decision, time) = ThreadTime.of {
            var context = context
            let decision = queue.decide(command, soft: &view, in: &context)
            if let after = decision.after { queue = after }
            return decision
        }
        spent.queue += time
        spent.longest = max(spent.longest, time)
        words += decision.outgoing
        for event in decision.events {
            guard case .connected(let ticket) = event, let agent = queue.tickets[ticket]?.attempt?.agent else {
                continue
            }
            spent.offers += 1
            connected.append((ticket, agent))
        }
    }

    private mutating func give(_ command: AgentCommand, to agent: AgentID) {
        let context = nextContext()
        var desk = desks.removeValue(forKey: agent) ?? Desk(state: AgentState(key: agent.key))
        let (decision, time) = ThreadTime.of {
            var context = context
            let decision = desk.state.decide(command, soft: &desk.soft, in: &context)
            if let after = decision.after { desk.state = after }
            return decision
        }
        spent.agents += time
        words += decision.outgoing
        let isDue = desk.state.nextDue(soft: desk.soft).map { $0 <= now } ?? false
        desks[agent] = desk
        // The window in which bids are collected takes no time here.
        if isDue { give(.due, to: agent) }
    }

    private mutating func nextContext() -> DecisionContext {
        now = now + .microseconds(1)
        return DecisionContext(now: now, random: random.split(), shardCount: 64, hasInstantDelivery: true)
    }
}
