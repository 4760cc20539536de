import AppCore
import Database

extension WorkCapture {
    package static let storedData: [DataKind] = [
        DataKind(
            "captured-tasks", "Captured tasks",
            "Imports, and failed, duplicate or discarded tasks. Other tasks stay until resolved, or with their item.",
            period: .init(30, minimum: 7)
        )
        .expiring(
            ExpiryRule("captured_tasks", heldBy: [.conversation(), .customer(), .condition(mayBeHeld)]) {
                "state IN ('failed', 'duplicate', 'discarded') AND received_at < \($0)"
            }
        )
        .expiring(ExpiryRule("capture_imports", heldBy: []) { "received_at < \($0)" })
    ]

    /// Covers the tasks that are not linked to their customer yet.
    @Sendable private static func mayBeHeld(by holds: LegalHolds) -> SQL {
        "match_requests > 0 AND contact->'keys' ?| \(holds.identifiers.map(CustomerMatcher.key))::text[]"
    }
}
