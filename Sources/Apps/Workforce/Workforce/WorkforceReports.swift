import Reporting

/// The reports over adherence, time off and trades.
enum WorkforceReports {
    static let unit = ReportDimension(
        "managementUnit", "Management unit", column: "unit", names: "managementUnit", references: "management-units")

    static func register() {
        func source(_ table: String) -> FactSource {
            FactSource(table, .moments(interaction: nil), columns: ["division", "agent", "unit"])
        }
        func seconds(
            _ id: String, _ title: String, _ note: String, _ value: String, if condition: String = "true"
        ) -> Metric {
            Metric(
                id, title, note,
                Measure("sum_" + id.lowercased(), at: "began", if: condition, milliseconds: "1000::float8 * \(value)"))
        }
        func counts(_ states: KeyValuePairs<String, String>) -> [Metric] {
            [Metric("requested", "Requests", "Counted when they were made.", Measure("count_requested", at: "began"))]
                + states.map {
                    Metric(
                        $0, $1, "Requests that are in this state now.",
                        Measure("count_" + $0, at: "began", if: "state = '\($0)'"))
                }
        }
        let scheduled = seconds(
            "scheduledSeconds", "Scheduled", "Without time off and ignored categories.", "scheduled")
        let adherent = seconds("adherentSeconds", "In adherence", "Scheduled time without an exception.", "adherent")
        let planned = seconds(
            "scheduledOnQueueSeconds", "Scheduled on queue", "The time that was to be spent on queue.",
            "scheduled_on_queue")
        let worked = seconds("workedSeconds", "On queue", "The time on queue, at whatever hour.", "on_queue")
        let ofAdherence = [
            Metric(
                "adherence", "Adherence", "The share of the scheduled time that was spent as scheduled.", adherent,
                per: scheduled),
            Metric(
                "conformance", "Conformance", "The time on queue against the time scheduled for it.", worked,
                per: planned), scheduled, adherent, planned, worked,
            Metric(
                "exceptions", "Exceptions", "Deviations that lasted longer than the threshold.",
                Measure("sum_exceptions", at: "began").summing("exceptions", as: .count)),
        ]
        let ofTimeOff =
            counts([
                "approved": "Approved", "pending": "Pending", "waitlisted": "On the waiting list", "denied": "Denied",
                "cancelled": "Cancelled",
            ])
            + [
                seconds(
                    "approvedSeconds", "Approved time", "The paid time of approved requests, by shift or work plan.",
                    "60 * (SELECT sum(length) FROM unnest(day_minutes) AS length)",
                    if: "state = 'approved'")
            ]
        let ofTrades = counts([
            "approved": "Approved", "matched": "Waiting for a decision", "refused": "Refused", "cancelled": "Cancelled",
        ])
        let views: [(id: String, title: String, note: String, table: String, metrics: [Metric], shown: [String])] = [
            (
                "adherence", "Adherence", "Each day counts at its start in the business unit's time zone.",
                "adherence_days", ofAdherence, ["adherence", "conformance", "scheduledSeconds", "exceptions"]
            ),
            (
                "timeOff", "Time off", "Requests by the time at which they were made.", "time_off", ofTimeOff,
                ["requested", "approved", "waitlisted", "denied", "approvedSeconds"]
            ),
            (
                "shiftTrades", "Shift trades", "Trades by the agent who offered them.", "shift_trades", ofTrades,
                ["requested", "approved", "matched", "refused"]
            ),
        ]
        for view in views {
            ReportView.register(
                ReportView(
                    view.id, view.title, view.note, parts: [(source(view.table), view.metrics)],
                    dimensions: [.agent, unit, .division], defaultColumns: view.shown, isForAgents: true))
        }
    }
}
