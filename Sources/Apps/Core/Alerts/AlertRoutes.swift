import AppCore
import Database
import Foundation
import JSONDocuments

/// Lists and acknowledges the alerts whose audience includes the caller.
enum AlertRoutes {
    private struct InboxAlert: APIModel {
        static let rules = [
            "key": FieldRule(note: "Identifies the cause. Only one unresolved alert has it."),
            "link": FieldRule(note: "A path of the web app."),
            "acknowledgedBy": FieldRule(note: "The user's name."),
        ]
        let id: String
        let key: String
        let severity: Alert.Severity
        let title: String
        let detail: String
        let link: String?
        let raisedAt: Date
        let acknowledgedAt: Date?
        let acknowledgedBy: String?
        let resolvedAt: Date?

        init(_ row: Row) throws {
            id = try row.get("id")
            key = try row.get("key")
            link = try row.optional("link")
            title = try row.get("title")
            detail = try row.get("detail")
            severity = Alert.Severity(rawValue: try row.get("severity")) ?? .warning
            raisedAt = try row.get("raised_at")
            resolvedAt = try row.optional("resolved_at")
            acknowledgedAt = try row.optional("acknowledged_at")
            acknowledgedBy = try row.optional("acknowledged_by")
        }
    }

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

    private static let isOpen: SQL = "resolved_at IS NULL AND acknowledged_at IS NULL"

    private static func isVisible(to user: Principal) -> SQL {
        """
        (recipient = \(user.id)
            OR permission = ANY(\(user.permissions)) AND (\(user.seesAllDivisions) OR division = ANY(\(user.divisions))))
        """
    }

    @Sendable private static func list(_ call: Call, _ user: Principal) async throws -> ItemList<InboxAlert> {
        let rows = try await call.services.database.query(
            """
            SELECT * FROM alerts WHERE \(sql: isVisible(to: user)) AND \(sql: call.query["state"] == "all" ? "true" : isOpen)
                AND id < \(try call.descendingCursor()) ORDER BY id DESC LIMIT \(call.limit + 1)
            """)
        return ItemList(try rows.map(InboxAlert.init), limit: call.limit, cursor: \.id)
    }

    @Sendable private static func acknowledge(
        _ call: Call, _ user: Principal, _ input: AlertAcknowledgement
    ) async throws -> AcknowledgedAlerts {
        let count = try await AlertInbox(call.services).change(
            """
            UPDATE alerts SET acknowledged_at = \(call.services.now), acknowledged_by = \(user.name)
            WHERE id::text = ANY(\(input.alerts)) AND \(sql: isOpen) AND \(sql: isVisible(to: user)) RETURNING *
            """, in: call.services.database)
        return AcknowledgedAlerts(acknowledged: count)
    }
}
