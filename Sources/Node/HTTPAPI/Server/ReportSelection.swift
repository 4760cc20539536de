import Cluster
import ContactCentre
import Primitives
import Routing

/// Selects the events and conversations of a customer's report.
struct ReportSelection {
    /// The journey route returns the rest.
    private static let eventLimit = 10_000
    private static let conversationLimit = 10_000

    /// False if a limit was reached, or something belongs to a division that the caller does not have.
    private(set) var isWhole = true
    private(set) var omitsUnverified = false

    private let group: CustomerGroup
    private let access: CustomerAccess
    private let includesUnverified: Bool
    private var named: Set<ConversationID>
    private var services: APIServices { access.services }

    init(of group: CustomerGroup, for request: APIRequest, _ services: APIServices) {
        self.group = group
        access = CustomerAccess(request.principal, services)
        includesUnverified = request.query["unverified"] == "true"
        named = Set(group.whole.history.open)
    }

    /// Returns the events, newest first.
    mutating func journey(_ centre: CentreState) async throws -> [JourneyEvent] {
        var reader = JourneyReader(group.members, after: .start, count: 200, services.system)
        var filter = JourneyFilter(of: group.members, access)
        var expiry = JourneyExpiry(of: group.primary.id, centre, at: services.now, services.system)
        var events: [JourneyEvent] = []
        for _ in 0..<Self.eventLimit {
            guard let (event, owner, _) = try await reader.next() else { return events }
            if let conversation = event.conversation { named.insert(conversation) }
            guard try await expiry.keeps(event) else { continue }
            var isUnverified = isTracked(event, of: owner)
            if let conversation = event.conversation { isUnverified = try await filter.isUnverified(conversation) }
            if admits(isUnverified: isUnverified, isVisible: try await filter.shows(event)) { events.append(event) }
        }
        isWhole = false
        return events
    }

    /// Returns the linked conversations, and anonymous ones with the customer's identifiers.
    /// The latter's anonymous tasks count too.
    mutating func conversations() async throws -> [ConversationView] {
        let members = group.members.map(\.id)
        for id in members {
            let linked = try await services.system.conversations(linkedTo: id)
            named.formUnion(linked)
        }
        var mentioning = try await services.system.conversations(mentioning: group.whole.identifiers, heldBy: members)
        var views: [ConversationView] = []
        var remaining = named.union(mentioning).sorted()[...]
        while views.count < Self.conversationLimit, let id = remaining.popFirst() {
            guard let view = try await ConversationRoutes.view(id, services),
                // An integration can name any conversation in an event.
                view.work.identification.customer.map(members.contains) ?? mentioning.contains(id),
                admits(isUnverified: view.work.isUnverified, isVisible: access.sees(view.work.division))
            else { continue }
            views.append(view)
            for task in view.work.tasks where view.work.identification.customer == nil {
                if mentioning.insert(task).inserted, !named.contains(task) { remaining.append(task) }
            }
        }
        if !remaining.isEmpty { isWhole = false }
        return views
    }

    private mutating func admits(isUnverified: Bool, isVisible: Bool) -> Bool {
        if isUnverified, !includesUnverified {
            omitsUnverified = true
            return false
        }
        if !isVisible { isWhole = false }
        return isVisible
    }

    /// Whether the event is from a site visitor's own record, which is merged in when the visitor submits an address.
    private func isTracked(_ event: JourneyEvent, of owner: CustomerID) -> Bool {
        owner != group.primary.id && event.attributes.contains { $0.name == "site" }
            && group.members.contains { $0.id == owner && $0.identifiers.isEmpty }
    }
}
