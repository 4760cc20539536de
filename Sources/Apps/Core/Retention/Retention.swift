import AppCore

/// The list of stored data, its retention periods, and the sweep that applies them.
package enum Retention: Feature {
    package static let name = "retention"
    package static let isRequired = true
    package static let migrations = [RetentionPeriods.schema, RetentionPeriods.keptData]
    package static let automaticTables = ["retention_defaults", "retention_horizons"]
    package static let storedData = ClusterPeriods.kinds
    package static let permissions = [Permission.readRetention, .manageRetention]
    /// The sweeps of release 5f47f1c, whose pending jobs would otherwise count as overdue.
    private static let replacedJobs = ["callDetails.expire", "capture.sweep", "caseSystems.prune", "journeys.prune"]

    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }

    package static func install(in registry: inout Registry, _ services: Services) {
        let store = ConfigurationStore<RetentionPeriod>(services)
        registry.add(store)
        registry.routes += RetentionRoutes(store: store, services: services).routes
        registry.jobs.append(RetentionSweep(services: services).job)
        registry.jobs.append(ProtectionTransfer.job(services))
        registry.startupJobs.append(ProtectionTransfer.name)
        registry.jobs += replacedJobs.map { JobKind($0, .atLeastOnce(attempts: .max)) { _ in .done } }
    }
}

extension Permission {
    static let readRetention = Permission("retention.read", roles: [.admin, .compliance])
    static let manageRetention = Permission("retention.manage", roles: [.admin])
}
