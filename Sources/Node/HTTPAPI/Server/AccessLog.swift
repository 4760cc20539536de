import Cluster
import ContactCentre
import Primitives
import Routing
import Synchronization

/// Audits each read or change of customer data before it happens. If the entry cannot be stored, the access fails.
final class AccessLog: Sendable {
    enum Action: String {
        case read, found, journey, conversations, messages, report, changed, merged, unmerged, erased
        case holdPlaced, holdReleased, created, linked, unlinked, declaredDifferent, declarationWithdrawn
    }

    private struct Note: Hashable {
        let subject: EntityID
        let who: String
        let action: Action
    }

    /// A repeated read within this time is not audited again, because screens refresh.
    private static let quiet = TimeSpan.seconds(600)
    /// Five recent reads for each of 50,000 agents.
    private static let limit = 250_000

    private let noted = Mutex(BoundedCache<Note, Instant>(capacity: limit))

    func note(
        _ action: Action, of customers: [CustomerID], by request: APIRequest, _ services: APIServices
    ) async throws {
        let now = services.now
        for customer in customers {
            let note = Note(subject: customer.entity, who: request.principal.subject, action: action)
            if isRecent(note, at: now) { continue }
            let entry = AuditEntry("customer.\(action.rawValue)", by: note.who, on: services.node.id, at: now)
            try await services.system.audit(of: customer).recordAccess(entry)
            if isReading(action) { remember(note, at: now) }
        }
    }

    /// Audits that an agent reads a conversation in which it has no part. The entry is listed with the interventions.
    func noteLookUp(of view: ConversationView, by request: APIRequest, _ services: APIServices) async throws {
        let now = services.now
        let note = Note(subject: view.id.entity, who: request.principal.subject, action: .read)
        guard !isRecent(note, at: now) else { return }
        var entry = Intervention(
            AuditEntry("conversation.read", by: note.who, on: services.node.id, at: now),
            with: view.id.entity.subject, division: view.work.division, reason: nil,
            before: .init(state: view.state(with: nil), queue: view.work.queue.key, agent: view.owner?.key),
            asked: .init(state: nil))
        entry.status = 200
        try await services.system.supervision.recordIntervention(entry)
        remember(note, at: now)
    }

    private func isRecent(_ note: Note, at now: Instant) -> Bool {
        noted.withLock { $0[note] }.map { now - $0 < Self.quiet } ?? false
    }

    private func remember(_ note: Note, at now: Instant) {
        noted.withLock { noted in
            noted.evict { now - $0 >= Self.quiet }
            noted.set(now, for: note)
        }
    }

    private func isReading(_ action: Action) -> Bool {
        switch action {
        case .read, .found, .journey, .conversations, .messages: true
        case .report, .changed, .merged, .unmerged, .erased, .holdPlaced, .holdReleased, .created, .linked, .unlinked,
            .declaredDifferent, .declarationWithdrawn:
            false
        }
    }
}
