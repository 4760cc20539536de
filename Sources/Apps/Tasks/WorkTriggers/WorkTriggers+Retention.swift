import AppCore
import Database
import Foundation

extension WorkTriggers {
    package static let storedData: [DataKind] = [
        DataKind(
            "trigger-runs", "Trigger runs", "Ended runs. Dead letters stay \(deadLetterExtraDays) days longer.",
            period: .init(7, minimum: 7)
        ).expiring(oldRuns, with: ["trigger_progress"]),
        .withConversation("trigger_changes"),
    ]

    private static let deadLetterExtraDays = 23
    private static let oldRuns = ExpiryRule("trigger_runs", heldBy: [.conversation("item")]) { cutoff in
        let earlier: Date = cutoff - TimeInterval(deadLetterExtraDays * 86_400)
        return "ended_at < \(cutoff) AND (state <> 'dead' OR ended_at < \(earlier))"
    }.deleting { batch in
        try await batch.transaction.query("DELETE FROM trigger_runs WHERE \(sql: batch.rows)")
        try await RunStore(services: batch.services).reconcileAlerts(in: batch.transaction)
    }
}
