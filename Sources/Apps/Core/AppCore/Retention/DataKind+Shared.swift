/// The kinds to which several features add, and the tables of AppCore.
extension DataKind {
    package static let conversations = DataKind(
        "conversations", "Conversations",
        "Ended conversations and work items, with their notes, files, original mails, recordings and evaluations.")
    /// Its period is the cluster's. Rules under it delete copies of messages.
    package static let journeys = DataKind(
        "journeys", "Journeys and transcripts", "Customers' events, the text of their messages, and who accessed them.")
    package static let recordings = DataKind(
        "recordings", "Recordings",
        "Call and screen recordings. Quality policies set their periods. They also go with their conversation.")
    package static let customers = DataKind(
        "customers", "Customers", "Profiles and their search index. They stay until the customer is erased.")
    package static let consent = DataKind(
        "consent", "Consent and erasure records",
        "Opt-ins, opt-outs, do-not-contact entries and hashes of erased addresses. They stay in force.")
    package static let configuration = DataKind(
        "configuration", "Configuration and content", "Users, flows, articles and settings, until you delete them.")
    package static let configurationAudit = DataKind(
        "configuration-audit", "Configuration audit", "Changes to users and to the configuration.",
        period: Period(2_555, minimum: 90))
    package static let working = DataKind(
        "working-data", "Working data", "Queues, sessions and short logs, which limit themselves.")
    package static let automationStatistics = DataKind(
        "automation-statistics", "Bot and copilot history", "Bot sessions, knowledge searches and suggestions.",
        period: Period(400))
    package static let callHistory = DataKind(
        "call-statistics", "Call and payment statistics",
        "Authentication results and payment amounts that remain after their conversation.", period: Period(730))
    package static let performance = DataKind(
        "performance", "Agent performance",
        "Daily adherence and points, and past coaching. Agents keep their total points.",
        period: Period(1_095, minimum: 90))

    /// Tables that the feature's ``PersonalData`` clears when the cluster deletes a conversation.
    package static func withConversation(_ tables: String...) -> DataKind {
        tables.reduce(conversations) { $0.tables($1, bound: "Deleted with the conversation") }
    }

    /// Tables whose rows belong to a user or to a document that users manage.
    package static func configured(_ tables: String...) -> DataKind {
        tables.reduce(configuration) { $0.tables($1, bound: "Grows only with users and their documents") }
    }

    static let core: [DataKind] = [
        configurationAudit.expiring(
            // A restore continues the documents' versions from the newest entry.
            ExpiryRule("configuration_changes", heldBy: []) {
                "time < \($0) AND id < (SELECT max(id) FROM configuration_changes)"
            }),
        DataKind(
            "failed-jobs", "Failed background jobs", "Jobs that will not run again. Pending jobs stay.",
            period: Period(90, minimum: 7)
        ).expiring(ExpiryRule("jobs", heldBy: [.conversation()]) { "state <> 'pending' AND run_at < \($0)" }),
        configured("configuration"),
        configuration.tables("deleted_parts", bound: "\(DeletedParts.days) days").sweeping(DeletedParts.expiry),
        withConversation("erased_conversations"),
        consent.tables("erasure_digests", bound: "One hash for each erased address, conversation and mention")
            .tables("doubtful_erasures", bound: "Until you settle the entry"),
        working.tables("revocations", bound: "One row for each changed user, credential and opt-out")
            .sweeping(Revocations.expiry),
        working.tables("routed_inputs", bound: "\(InputsInFlight.days) days").sweeping(InputsInFlight.expiry),
        working.tables(RequestLog.table, bound: "1 day").sweeping(RequestLog.expiry),
        working.tables("migrations", "feed_positions", "retention_defaults", "retention_horizons", bound: "Fixed rows")
            .tables("feed_deferred", bound: "Until the event is applied")
            .tables("backups", "restores", "restore_batches", bound: "Backups in progress, and the latest restore"),
        working.tables("backup_runs", bound: "100 machines").tables("database_heartbeats", bound: "1 day")
            .tables("database_rollbacks", "rollback_findings", bound: "90 days")
            .tables("replaced_files", bound: "Until the repair after a restore ends"),
        DataKind("file-store", "Files in the database", "With files.database, the content of the other kinds' files.")
            .tables("file_chunks", bound: "Deleted with the file"),
    ]
}
