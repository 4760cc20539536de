import AppCore
import Database

extension ReportExports: RevocationSource {
    package static let revocables = [Revocable.reportSchedule]
}

extension Revocable {
    /// The key is a schedule's id, and the state its settings, which name its recipients.
    static let reportSchedule = Revocable(
        "report-schedule", state: "SELECT settings FROM report_schedules WHERE id = noted.key",
        history: """
            SELECT document_id AS key, time FROM \(sql: AuditLog.table)
            WHERE kind = 'report-schedules' AND before IS NOT NULL
            """
    ) { lost, _, transaction in
        let deleted = try await transaction.mend(
            "Deletions of scheduled exports",
            with: "DELETE FROM report_schedules USING (\(sql: lost)) AS noted WHERE id = key AND state IS NULL")
        // A schedule that the backup has as paused has no timer, and so stays paused.
        let changed = try await transaction.mend(
            "Changes of scheduled exports",
            with: """
                UPDATE report_schedules SET next_run_at = CASE WHEN state->'isPaused' <> 'true' THEN next_run_at END,
                    settings = state || jsonb_build_object('isPaused', state->'isPaused' = 'true' OR next_run_at IS NULL)
                FROM (\(sql: lost)) AS noted WHERE id = key AND settings <> state
                """)
        return deleted + changed
    }
}
