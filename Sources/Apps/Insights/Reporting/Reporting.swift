import AppCore

/// The reporting store: facts from the event feed, their roll-ups, and the queries over both.
package enum Reporting: Feature {
    package static let name = "reporting"
    package static let permissions = [Permission.readReports, .readAllReports, .manageRollUps, .defineMetrics]
    package static let migrations = [
        factSchema, rollUpSchema, taskSchema, messageSchema, "ALTER TABLE report_legs ADD converted boolean",
        openResponseSchema, unmeasuredIndex, awaySchema, repeatSchema, RetainedValues.schema, contactSchema,
        AgentGroups.schema,
        "ALTER TABLE report_legs ADD routing json", "ALTER TABLE report_legs ADD class text, ADD arm text",
        queueIndex, "ALTER TABLE report_statuses ADD moved boolean", replySchema,
    ]

    package static var automaticTables: [String] {
        let facts = FactSource.standard.flatMap { [$0.table] + $0.rollUps.map(\.table) }
        return facts + [
            "report_names", "report_gaps", "report_stale_quarters", "report_merges", "report_contact_backfill",
            "report_agent_groups",
        ]
    }

    /// Facts hold no address or text. An erasure removes the customer's id from them, and changes no figure.
    package static func personalData(_ services: Services) -> (any PersonalData)? { ContactData() }

    package static func install(in registry: inout Registry, _ services: Services) {
        let rollUps = RollUps(services)
        registry.routes += ReportRoutes(reports: Reports(services), rollUps: rollUps).routes
        registry.feedConsumers.append(FactConsumer(services: services))
        registry.jobs += [Names(services: services).job, OpenResponseJob(services: services).kind]
        registry.jobs.append(ContactJob(services: services).kind)
        registry.startupJobs.append(ContactJob.name)
        registry.jobs.append(AgentGroups(services: services).job)
        registry.startupJobs.append(AgentGroups.jobName)
        registry.add(ConfigurationStore<CustomMetric>(services))
        registry.backgroundTasks.append(rollUps.run)
    }
}

extension Permission {
    /// Reports on the user's own work.
    package static let readReports = Permission("reports.read", roles: [.admin, .supervisor, .reporting, .agent])
    /// With ``readReports``, reports on all work in the user's divisions.
    package static let readAllReports = Permission("reports.readAll", roles: [.admin, .supervisor, .reporting])
    static let defineMetrics = Permission(
        "reports.defineMetrics", roles: [.admin, .supervisor])
    static let manageRollUps = Permission("reports.rebuild", roles: [.admin])
}
