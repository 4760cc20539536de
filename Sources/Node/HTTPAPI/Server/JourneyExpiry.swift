import Cluster
import ContactCentre
import Primitives
import Routing

/// Hides the events of a journey whose period is over, unless a legal hold covers the customer.
struct JourneyExpiry {
    private let customer: CustomerID
    private let centre: CentreState
    private let now: Instant
    private let coverage: HoldCoverage
    /// Read at the first expired event, because that takes several calls.
    private var isHeld: Bool?

    init(of customer: CustomerID, _ centre: CentreState, at now: Instant, _ system: TandemSystem) {
        self.customer = customer
        self.centre = centre
        self.now = now
        coverage = HoldCoverage(system)
    }

    mutating func keeps(_ event: JourneyEvent) async throws -> Bool {
        if centre.isKept(event, at: now) { return true }
        if isHeld == nil { isHeld = try await coverage.isHeld(customer) }
        return isHeld == true
    }
}
