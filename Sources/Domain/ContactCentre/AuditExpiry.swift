public import Cluster
public import Primitives
public import Routing

/// Ends an audit entry's period by the entry's own time.
///
/// The archive counts from the day on which it stored the entry, which is much later for one that was restored.
public struct AuditExpiry: Sendable {
    private let period: TimeSpan
    private let now: Instant
    private let coverage: HoldCoverage
    /// Read at a customer's first entry that is over, because that takes several calls.
    private var isHeld: [CustomerID: Bool] = [:]

    public init(after period: TimeSpan, at now: Instant, _ system: TandemSystem) {
        self.period = period
        self.now = now
        coverage = HoldCoverage(system)
    }

    public func isOver(_ time: Instant) -> Bool { now - time > period }

    /// A legal hold keeps the accesses to the data of the customers that it covers.
    public mutating func keeps(_ time: Instant, accessing customer: CustomerID?) async throws -> Bool {
        guard isOver(time) else { return true }
        guard let customer else { return false }
        if let known = isHeld[customer] { return known }
        let found = try await coverage.isHeld(customer)
        isHeld[customer] = found
        return found
    }
}
