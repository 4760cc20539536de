import AppCore
import JSONDocuments

/// Lists and acknowledges the alerts whose audience includes the caller.
enum AlertRoutes {
    private struct AlertAcknowledgement: APIModel {
        static let rules = [
            "alerts": FieldRule(
                .text(1...18), note: "Ids. Those that are not open, or not the caller's, are skipped.", count: 1...500)
        ]
        let alerts: [String]
    }

    private struct AcknowledgedAlerts: APIModel {
        let acknowledged: Int
    }

    private static let state = Schema.Field.optional(
        "state", .choice(["open", "all"]), "The default is open: neither acknowledged nor resolved.")

    static let routes = [
        Route(
            .get, "/alerts", "List your alerts, newest first", access: .signedIn, query: [state] + Route.paging,
            handler: list),
        Route(
            .post, "/alerts/acknowledge", "Acknowledge alerts for their whole audience", access: .signedIn,
            handler: acknowledge),
    ]

    @Sendable private static func list(_ call: Call, _ user: Principal) async throws -> ItemList<InboxAlert> {
        try await AlertInbox(call.services).page(
            for: user, includesClosed: call.query["state"] == "all", before: call.descendingCursor(), limit: call.limit)
    }

    @Sendable private static func acknowledge(
        _ call: Call, _ user: Principal, _ input: AlertAcknowledgement
    ) async throws -> AcknowledgedAlerts {
        AcknowledgedAlerts(acknowledged: try await AlertInbox(call.services).acknowledge(input.alerts, by: user))
    }
}
