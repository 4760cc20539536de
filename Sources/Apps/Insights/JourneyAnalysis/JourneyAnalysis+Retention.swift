import AppCore
import Database
import JourneyEvents

extension JourneyAnalysis {
    package static let storedData: [DataKind] = [
        DataKind(
            "journey-analysis", "Journey analysis events", "The events from which journeys and funnels are calculated.",
            period: .init(JourneyData.standardDays, minimum: 7)
        ).expiring(oldEvents, with: ["journey_conversations"]),
        .customers.tables("journey_customers", bound: "Until the customer is erased"),
        .configured("journey_results"),
        .working.tables("journey_feed_starts", bound: "One row for each gap in the event feed")
            .tables("journey_inbox", bound: "Until the events are stored, and at most a day"),
    ]

    private static let oldEvents = ExpiryRule("journey_events", heldBy: [.conversation(), .customer()]) {
        "type = ANY(\(AnalysisEvent.Kind.allCases.map(\.rawValue))) AND time < \($0)"
    }.after { _, transaction in
        try await JourneyEventStore.lock(exclusively: true, in: transaction)
        return true
    }.deleting { batch in
        let conversations: [String] = try await batch.transaction
            .query("DELETE FROM journey_events WHERE \(sql: batch.rows) RETURNING conversation")
            .compactMap { try $0.optional("conversation") }
        try await batch.transaction.query(
            """
            DELETE FROM journey_conversations stored WHERE id = ANY(\(conversations))
              AND NOT EXISTS (SELECT FROM journey_events WHERE conversation = stored.id)
            """)
    }
}
