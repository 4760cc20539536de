import AppCore
import Database

extension ExternalRouting {
    package static let storedData: [DataKind] = [
        DataKind(
            "case-callbacks", "Case system callbacks", "Callbacks that were delivered or given up.",
            period: .init(7, minimum: 1)
        ).expiring(
            ExpiryRule("case_callbacks", heldBy: [.condition(isHeld)]) { "queued_at < \($0) AND state <> 'pending'" }),
        .withConversation("case_requests"), .configured("case_systems", "case_agents"),
    ]

    @Sendable private static func isHeld(by holds: LegalHolds) -> SQL {
        """
        (system, subject) IN (
            SELECT system, 'request/' || external_id FROM case_requests WHERE conversation = ANY(\(holds.conversations)))
        """
    }
}
