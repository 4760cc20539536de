import Cluster
import ContactCentre
import Primitives
import Routing
import Synchronization

/// Audits each read or change of customer data before it happens. If the entry cannot be stored, the access fails.
final class AccessLog: Sendable {
    enum Action: String {
        case read, found, journey, conversations, messages, report, changed, merged, unmerged, erased
        case holdPlaced, holdReleased
    }

    private struct Note: Hashable {
        let customer: CustomerID
        let who: String
        let action: Action
    }

    /// A repeated read within this time is not audited again, because screens refresh.
    private static let quiet = TimeSpan.seconds(600)
    private static let limit = 10_000

    private let noted = Mutex<[Note: Instant]>([:])

    func note(
        _ action: Action, of customers: [CustomerID], by request: APIRequest, _ services: APIServices
    ) async throws {
        let now = services.now
        for customer in customers {
            let note = Note(customer: customer, who: request.principal.subject, action: action)
            if isReading(action), let last = noted.withLock({ $0[note] }), now - last < Self.quiet { continue }
            let entry = AuditEntry("customer.\(action.rawValue)", by: note.who, on: services.node.id, at: now)
            try await services.system.audit(of: customer).recordAccess(entry)
            noted.withLock { noted in
                if noted.count >= Self.limit { noted = noted.filter { now - $0.value < Self.quiet } }
                if noted.count >= Self.limit { noted = [:] }
                noted[note] = now
            }
        }
    }

    private func isReading(_ action: Action) -> Bool {
        switch action {
        case .read, .found, .journey, .conversations, .messages: true
        case .report, .changed, .merged, .unmerged, .erased, .holdPlaced, .holdReleased: false
        }
    }
}
