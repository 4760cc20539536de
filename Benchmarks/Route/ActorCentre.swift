import Cluster
import ContactCentre
import DrivenNode
import Primitives
import Routing
import Synchronization

/// The centre as code inside a node sees it: typed actors, wherever they live.
final class ActorCentre: BenchedCentre {
    private static let stillHere = Duration.seconds(15)
    private static let attemptLimit = 12

    private let system: TandemSystem
    private let ledger: Ledger
    private let agents = Mutex<[String: (number: Int, ring: @Sendable (Ring) -> Void)]>([:])

    init(_ system: TandemSystem, _ ledger: Ledger) {
        self.ledger = ledger
        self.system = system
        _ = system.node.events.read(nil, after: nil) { [weak self] item in
            guard let self else { return false }
            if case .batch(let batch, _) = item {
                for notice in batch.notices where notice.name == "offer.alerting" { tell(notice) }
            }
            return true
        }
    }

    private func tell(_ notice: Notice) {
        guard let agent = agents.withLock({ $0[notice.entity.key] }), let offer = notice.text("offerId"),
            let conversation = notice.text("conversation")
        else { return }
        agent.ring(Ring(agent: agent.number, offer: offer, conversation: conversation))
    }

    func attend(_ agent: Int, ring: @escaping @Sendable (Ring) -> Void) async throws {
        let name = BenchNames.agent(agent)
        agents.withLock { $0[name] = (agent, ring) }
        let actor = system.agent(AgentID(name))
        guard case .done = try await actor.setPresence(.available, onQueue: true) else {
            throw BenchError("agent \(name) did not go on queue")
        }
        Task {
            while true {
                try await Task.sleep(for: Self.stillHere)
                try? await actor.heartbeat()
            }
        }
    }

    func create(in queue: Int) async throws -> String {
        var random = SystemRandomNumberGenerator()
        let id = ConversationID(IDFormat.conversation.random { random.next() })
        let work = NewConversation(queue: QueueID(BenchNames.queue(queue)), media: .voice)
        try await retrying("create") { mayBeDone in
            guard try await system.conversation(id).create(work).isNew || mayBeDone else {
                throw BenchError("a new id was in use")
            }
        }
        return id.key
    }

    func accept(_ ring: Ring) async throws -> Bool {
        guard let offer = OfferID(text: ring.offer) else { throw BenchError("\(ring.offer) is no offer") }
        let agent = AgentID(BenchNames.agent(ring.agent))
        return try await retrying("accept") { _ in try await system.queue(offer.queue).accept(offer, by: agent) != nil }
    }

    func end(_ ring: Ring) async throws {
        let agent = AgentID(BenchNames.agent(ring.agent))
        try await retrying("end") { _ in
            // The queue's word that it is connected may still be under way.
            while case .notOwner = try await system.conversation(ConversationID(ring.conversation)).end(by: agent) {
                try await Task.sleep(for: .milliseconds(1))
            }
        }
    }

    /// Counts and retries the errors that are a 503 over HTTP. `call` learns whether an attempt may have taken effect.
    private func retrying<Value>(_ step: String, _ call: (Bool) async throws -> Value) async throws -> Value {
        var mayBeDone = false
        for _ in 1..<Self.attemptLimit {
            do { return try await call(mayBeDone) } catch let error as CallError {
                switch error {
                case .notExecuted: break
                case .outcomeUnknown: mayBeDone = true
                case .keyReused, .tooLarge, .malformed: throw error
                }
                ledger.failed("\(step), retried: \(error)")
            }
        }
        return try await call(mayBeDone)
    }
}

extension Notice {
    fileprivate func text(_ name: String) -> String? {
        guard case .text(let text) = fields.first(where: { $0.name == name })?.value else { return nil }
        return text
    }
}
