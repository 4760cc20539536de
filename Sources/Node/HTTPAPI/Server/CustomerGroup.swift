import Cluster
import ContactCentre
import Primitives
import Routing

/// Customers who were merged are several entities, and one to whoever asks.
struct CustomerGroup {
    /// Whoever stands for all, with what the others add.
    let whole: CustomerView
    /// The same alone.
    let primary: CustomerView
    /// In order of their ids.
    let members: [CustomerView]

    /// Nil where there is no such customer. One call, and one more for each that is merged.
    /// - Parameters:
    ///   - mayBeOld: what this node's own replicas know will do, which costs no call.
    ///   - end: of all calls together; nil: each has the patience of its request.
    init?(of id: CustomerID, _ services: APIServices, mayBeOld: Bool = false, until end: Instant? = nil) async throws {
        func read(_ id: CustomerID) async throws -> CustomerView? {
            if mayBeOld, let known = await services.node.replica(of: id.entity, as: CustomerState.self)?.view {
                return known
            }
            let reply = try await services.call(until: end) { try await services.system.customer(id).send(.view) }
            return if case .view(let view) = reply { view } else { nil }
        }
        guard let asked = try await read(id) else { return nil }
        var primary = asked
        if let other = asked.primary, let found = try await read(other), found.merged.contains(id) {
            primary = found
        }
        var others: [CustomerView] = []
        for other in primary.merged {
            let view = other == id ? asked : try await read(other)
            // One that was just merged, or refuses, has not said yes.
            if let view, view.primary == primary.id { others.append(view) }
        }
        self.primary = primary
        whole = primary.joined(with: others)
        members = ([primary] + others).sorted { $0.id < $1.id }
    }

    /// ``whole``, with the last events opened.
    func opened(_ services: APIServices, until end: Instant) async throws -> CustomerView {
        func open(_ view: CustomerView) async throws -> CustomerView {
            guard view.history.events.contains(where: \.isSealed) else { return view }
            return try await services.call(until: end) { try await KeyStore(services.system).open(view) }
        }
        var others: [CustomerView] = []
        for view in primary.merged.compactMap({ id in members.first { $0.id == id } }) {
            others.append(try await open(view))
        }
        return try await open(primary).joined(with: others)
    }
}
