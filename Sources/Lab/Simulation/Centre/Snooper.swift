internal import Cluster
internal import Primitives
internal import Routing

/// An attacker who reads the queues' events and guesses offer ids. It knows tickets and attempts, but not the nonce.
///
/// Proof for `@unchecked Sendable`: used only through a ``SimulatedWorld``, which checks its thread at each use.
final class Snooper: @unchecked Sendable {
    private let cluster: SimulatedCluster
    private(set) var violation: String?

    init(cluster: SimulatedCluster) { self.cluster = cluster }

    /// Tries to accept another agent's offer.
    func guess(_ snapshot: ClusterSnapshot) {
        let offered = snapshot.contents.queues.values.flatMap { queue in
            queue.tickets.compactMap { queued -> (QueueID, Ticket, QueuedTicket.Attempt)? in
                switch queued.value.state {
                case .held(let attempt, _), .alerting(let attempt, _): (queue.state.id, queued.value.ticket, attempt)
                case .waiting, .connected, .scheduled: nil
                }
            }
        }.sorted { $0.1 < $1.1 }
        guard let (queue, ticket, attempt) = offered.first, let node = cluster.anyNode() else { return }
        let offer = OfferID(queue: queue, ticket: ticket, attempt: attempt.number, nonce: attempt.nonce &+ 1)
        node.submit(QueueCommand.acceptOffer(offer, attempt.agent), to: queue.entity) { [self] result in
            let reply: QueueReply? =
                switch result {
                case .success(.typed(let message)): message as? QueueReply
                case .success(.bytes(let bytes)): try? QueueReply(decoding: bytes)
                case .failure: nil
                }
            if case .accepted = reply {
                violation = "promise 2: \(ticket) was accepted by somebody who was not rung"
            }
        }
    }
}
