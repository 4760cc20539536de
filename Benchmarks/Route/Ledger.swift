import Synchronization

/// What happened when, in one phase of the load.
final class Ledger: Sendable {
    /// One phase: how often, and how long it took in milliseconds.
    struct Figures: Sendable {
        var created = 0
        var offered = 0
        var ended = 0
        var createdToOffer: [Double] = []
        var freeToOffer: [Double] = []
    }

    private struct State {
        var figures = Figures()
        var asked: [String: ContinuousClock.Instant] = [:]
        /// Rings of conversations whose creation is not answered yet.
        var early: [String: ContinuousClock.Instant] = [:]
        var rung: Set<String> = []
        var freed: [Int: ContinuousClock.Instant] = [:]
        var open = 0
        var failures: [String: Int] = [:]
    }

    private static let kindLimit = 20

    private let state = Mutex(State())

    /// Conversations that were asked for and have not ended.
    var open: Int { state.withLock { $0.open } }
    var figures: Figures { state.withLock { $0.figures } }

    /// Begins a phase; conversations that are open stay so. Who is free now has waited for customers, not for an offer.
    func reset() { state.withLock { ($0.figures, $0.freed) = (Figures(), [:]) } }

    func asks() { state.withLock { $0.open += 1 } }

    func created(_ conversation: String, asked: ContinuousClock.Instant) {
        state.withLock { state in
            state.figures.created += 1
            if let ring = state.early.removeValue(forKey: conversation) {
                state.figures.createdToOffer.append((ring - asked).inMilliseconds)
            } else {
                state.asked[conversation] = asked
            }
        }
    }

    /// - Returns: false for a ring that was heard before.
    func rang(_ ring: Ring) -> Bool {
        let now = ContinuousClock.now
        return state.withLock { state in
            guard state.rung.insert(ring.offer).inserted else { return false }
            state.figures.offered += 1
            let (asked, freed) = (
                state.asked.removeValue(forKey: ring.conversation), state.freed.removeValue(forKey: ring.agent)
            )
            if let asked {
                state.figures.createdToOffer.append((now - asked).inMilliseconds)
            } else {
                state.early[ring.conversation] = now
            }
            // Whoever got free with nobody in line has waited for a customer.
            if let asked, let freed, asked < freed {
                state.figures.freeToOffer.append((now - freed).inMilliseconds)
            }
            return true
        }
    }

    /// The agent is about to say that it is done.
    func frees(_ agent: Int) { state.withLock { $0.freed[agent] = .now } }

    func ended(_ ring: Ring) {
        state.withLock { state in
            state.figures.ended += 1
            state.open -= 1
            state.early[ring.conversation] = nil
        }
    }

    /// - Parameter isOver: whether no end of the conversation is to be expected.
    func failed(_ kind: String, isOver: Bool = false) {
        state.withLock { state in
            let isListed = state.failures[kind] != nil || state.failures.count < Self.kindLimit
            state.failures[isListed ? kind : "other", default: 0] += 1
            if isOver { state.open -= 1 }
        }
    }

    /// Returns the failures by kind since the last call, also those before and after a phase.
    func takeFailures() -> [String: Int] { state.withLock { exchange(&$0.failures, with: [:]) } }
}

extension Duration {
    var inMilliseconds: Double { self / .milliseconds(1) }
}
