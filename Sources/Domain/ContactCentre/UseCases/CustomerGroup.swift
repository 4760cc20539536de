public import Cluster
public import Primitives
public import Routing

/// A customer together with the customers merged into it. They remain separate entities, so a merge can be undone.
public struct CustomerGroup: Sendable {
    /// The primary customer, combined with the data of the merged ones.
    public let whole: CustomerView
    /// The primary customer alone.
    public let primary: CustomerView
    /// All customers of the group, ordered by id.
    public let members: [CustomerView]

    /// A hold on any member protects the whole group.
    public var legalHold: LegalHold? { members.compactMap(\.profile.legalHold).first }

    /// Reads the group with one call for each member. Returns nil if the customer does not exist.
    /// - Parameters:
    ///   - allowsStale: whether this node's replicas, which can lag, may replace the calls.
    ///   - end: the deadline for all calls together.
    public init?(
        of id: CustomerID, _ system: TandemSystem, allowsStale: Bool = false, until end: Instant? = nil
    ) async throws {
        func read(_ id: CustomerID) async throws -> CustomerView? {
            if allowsStale, let known = await system.node.replica(of: id.entity, as: CustomerState.self)?.view {
                return known
            }
            return try await system.call(until: end) { try await system.customer(id).view() }
        }
        guard let asked = try await read(id) else { return nil }
        var primary = asked
        if let other = asked.primary, let found = try await read(other), found.merged.contains(id) {
            primary = found
        }
        var others: [CustomerView] = []
        for other in primary.merged {
            let view = other == id ? asked : try await read(other)
            // A merge counts only once the other customer has confirmed it.
            if let view, view.primary == primary.id { others.append(view) }
        }
        self.primary = primary
        whole = primary.joined(with: others)
        members = ([primary] + others).sorted { $0.id < $1.id }
    }

    /// Returns ``whole`` with its recent events decrypted.
    public func opened(_ system: TandemSystem, until end: Instant) async throws -> CustomerView {
        func open(_ view: CustomerView) async throws -> CustomerView {
            guard view.history.events.contains(where: \.isSealed) else { return view }
            return try await system.call(until: end) { try await KeyStore(system).open(view) }
        }
        var others: [CustomerView] = []
        for view in primary.merged.compactMap({ id in members.first { $0.id == id } }) {
            others.append(try await open(view))
        }
        return try await open(primary).joined(with: others)
    }
}
