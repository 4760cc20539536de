import Cluster
import ContactCentre
import Primitives
import Routing

/// Gives the work of a queue to another one, so that it can be removed (routing-semantics 5).
///
/// Each interaction moves by its own logged change of queue, which keeps its age. A drain has no state beside that:
/// wherever it is cut off, everything is in one queue or the other, and a repetition goes on from there.
struct QueueDrain: Sendable {
    /// After this no more moves begin; well within the time that a request may take.
    private static let patience = Duration.seconds(20)
    private static let movesAtOnce = 16
    /// Tickets asked for at once.
    private static let batch = 500
    /// Interactions that an answer names.
    private static let reasonsShown = 5

    private let source: QueueID
    private let heir: QueueID
    private let settings: QueueSettings
    /// The queue whose overflow may end what the heir is given: itself, or one that it flows out into.
    private let outlet: QueueID?
    private let services: APIServices

    /// - Throws: a 422 problem unless the heir is another queue that the principal sees.
    init(
        from source: QueueID, to heir: QueueID, _ centre: CentreState, _ principal: Principal, _ services: APIServices
    ) throws(Problem) {
        guard heir != source else { throw .invalid("/drainTo", "must be another queue than the one that is removed") }
        guard let settings = centre.queues[heir]?.document, principal.sees(division: settings.division) else {
            throw .invalid("/drainTo", "there is no queue \"\(heir)\"")
        }
        var last = heir
        for _ in 0..<centre.queues.count {
            guard case .queue(let next) = centre.queues[last]?.document.overflow?.action else { break }
            last = next
        }
        outlet = centre.queues[last]?.document.overflow == nil ? nil : last
        self.source = source
        self.heir = heir
        self.settings = settings
        self.services = services
    }

    /// Empties the queue, has it removed, and moves what came in between.
    /// - Throws: a problem that says what stays, and that work may have moved.
    func run(removing remove: () async throws -> Void) async throws {
        var state = "The queue stays, and what has moved to \"\(heir)\" stays there; repeat the request to go on"
        do {
            try await empty()
            try await patiently(remove)
            state = "The queue is removed; GET /conversations?queue=\(source) lists latecomers, and PATCH moves them"
            try await empty()
        } catch let error where error is Problem || error is CallError {
            throw Problem(any: error).after(state)
        }
    }

    /// Agents hear a moment later that what rang is gone.
    private func patiently(_ remove: () async throws -> Void) async throws {
        for pause in APIServices.pauses {
            do {
                return try await remove()
            } catch let problem as Problem where problem.status == 409 {
                try await Task.sleep(for: pause)
            }
        }
        try await remove()
    }

    private func empty() async throws {
        let deadline = ContinuousClock.now + Self.patience
        var staying: [ConversationID: String] = [:]
        while ContinuousClock.now < deadline {
            let reply = try await services.system.queue(source).send(.waiting(limit: UInt32(Self.batch)))
            guard case .waiting(_, let tickets) = reply else { throw Problem.failure() }
            let next = tickets.map(\.ticket.conversation).filter { staying[$0] == nil }
            if next.isEmpty { break }
            try await move(next, until: deadline, &staying)
        }
        // The line went first, in its order; now what rings, is scheduled or is with agents.
        var last: ConversationID?
        repeat {
            let question = QueueCommand.interactions(after: last, limit: UInt32(Self.batch))
            guard case .interactions(let tickets, let next) = try await services.system.queue(source).send(question)
            else { throw Problem.failure() }
            try await move(tickets.map(\.ticket.conversation).filter { staying[$0] == nil }, until: deadline, &staying)
            last = next
        } while last != nil && ContinuousClock.now < deadline
        let left = try await openTickets()
        guard left > 0 else { return }
        var reasons = Array(staying.map { "\($0.key.key) \($0.value)" }.sorted().prefix(Self.reasonsShown))
        if ContinuousClock.now >= deadline { reasons.append("the time for one request is over") }
        if reasons.isEmpty { reasons.append("they came meanwhile, or are consults") }
        throw Problem.conflict("Interactions still in the queue: \(left) (\(reasons.joined(separator: "; ")))")
    }

    private func openTickets() async throws -> Int {
        guard case .openTickets(let count) = try await services.system.queue(source).send(.openTickets) else {
            throw Problem.failure()
        }
        return Int(count)
    }

    private func isHere(_ view: ConversationView) -> Bool { view.ended == nil && view.work.queue == source }

    private func move(
        _ ids: [ConversationID], until deadline: ContinuousClock.Instant, _ staying: inout [ConversationID: String]
    ) async throws {
        for start in stride(from: 0, to: ids.count, by: Self.movesAtOnce) where ContinuousClock.now < deadline {
            try await withThrowingTaskGroup(of: (ConversationID, String?).self) { group in
                for id in ids[start...].prefix(Self.movesAtOnce) { group.addTask { (id, try await move(id)) } }
                for try await (id, reason) in group { staying[id] = reason }
            }
        }
    }

    /// - Returns: why it stays; nil once it has left.
    private func move(_ id: ConversationID) async throws -> String? {
        for pause in APIServices.pauses {
            guard let view = try await ConversationRoutes.view(id, services), isHere(view) else { return nil }
            if !view.isLeaving {
                if let reason = try await admit(view) { return reason }
                // Whatever came first, an accept or an end, shows at the next look.
                _ = try await services.system.conversation(id).send(.change(ConversationChange(queue: heir)))
            }
            try await Task.sleep(for: pause)
        }
        return "is still on its way"
    }

    /// Holds an interaction against the heir's rules, and claims the number of a callback there.
    /// - Returns: why it cannot go; nil if it can.
    private func admit(_ view: ConversationView) async throws -> String? {
        guard view.owner == nil else { return "is with an agent, who has to end or transfer it" }
        guard settings.takes(view.work.media) else { return "is \(view.work.media), which \"\(heir)\" does not take" }
        if let outlet { return "could be ended by the overflow of \"\(outlet)\", which has to be taken off first" }
        guard view.isToBeCalled, let number = view.work.callback?.number else { return nil }
        guard settings.callback.allows(number) else { return "has a number that \"\(heir)\" may not call" }
        let reply = try await services.system.queue(heir).send(.claim(number: number, view.id))
        guard case .taken(let other) = reply else { return nil }
        return "has a number that \"\(heir)\" calls back already, as \(other.key)"
    }
}
