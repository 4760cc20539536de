import AppCore
import Database

/// Reports as files, on request and on a schedule.
package enum ReportExports: Feature {
    package static let name = "reportExports"
    package static let permissions = [Permission.emailOutside]
    package static let fileTables = ["report_export_parts"]
    package static let migrations = [
        """
        CREATE TABLE report_exports (
            id text PRIMARY KEY,
            number bigint GENERATED ALWAYS AS IDENTITY,
            owner text NOT NULL,
            -- The principal as whom the query runs.
            rights json NOT NULL,
            request jsonb NOT NULL,
            schedule text,
            state text NOT NULL DEFAULT 'queued',
            -- Identifies the one attempt that may write, while the state is running.
            run text,
            rows_written integer NOT NULL DEFAULT 0,
            row_count integer,
            file_name text,
            size bigint,
            error text,
            created_at timestamptz NOT NULL
        );
        CREATE INDEX report_exports_by_owner ON report_exports (owner, number);
        CREATE TABLE report_export_parts (id text PRIMARY KEY, export text NOT NULL, start bigint NOT NULL);
        CREATE INDEX report_export_parts_by_export ON report_export_parts (export);
        CREATE TABLE report_export_conversations (conversation text NOT NULL, export text NOT NULL);
        CREATE INDEX report_export_conversations_by_id ON report_export_conversations (conversation);
        CREATE INDEX report_export_conversations_by_export ON report_export_conversations (export);
        CREATE TABLE report_schedules (
            id text PRIMARY KEY,
            owner text NOT NULL,
            settings jsonb NOT NULL,
            next_run_at timestamptz,
            error text
        );
        CREATE INDEX report_schedules_by_owner ON report_schedules (owner);
        """,
        "ALTER TABLE report_exports ADD coverage text",
    ]

    package static func personalData(_ services: Services) -> (any PersonalData)? {
        ExportData(store: ExportStore(services: services))
    }

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any RevocationSource.Type).self, by: Self.self)
    }

    package static func didDeleteUser(_ id: String, _ services: Services, in transaction: Transaction) async throws {
        try await ScheduleStore(services: services).deleteAll(of: id, in: transaction)
        try await ReportRecipients.remove(id, in: transaction)
        try await ExportStore(services: services).expireAll(of: id, in: transaction)
    }

    package static func install(in registry: inout Registry, _ services: Services) {
        let store = ExportStore(services: services)
        registry.routes +=
            ExportRoutes(store: store).routes + ScheduleRoutes(store: ScheduleStore(services: services)).routes
        registry.jobs += [ExportRun.job(store), store.expiryJob, ScheduleJob(store: store).kind]
        registry.routes += MailingRoutes(mailing: ReportMailing(store: store)).routes
        registry.jobs.append(ReportMailing(store: store).job)
        registry.referenceSources.append(ScheduleStore(services: services))
    }
}

extension Permission {
    static let emailOutside = Permission("reports.emailOutside", roles: [.admin])
}
