import Cluster
import ContactCentre
import Primitives
import Routing
import Synchronization

/// Notes who asks for what is kept of customers, or changes it, before that is done: where no note can be kept, nothing is done.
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

    /// The same reading again within this time is no news: screens are refreshed.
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
