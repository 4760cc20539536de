import AppCore

/// Requests to other systems, with contracts for their inputs and outputs.
package enum DataActions: Feature {
    package static let name = "dataActions"
    package static let storedData: [DataKind] = [
        .configured("data_actions"), .working.tables("data_action_calls", bound: "30 days for each action"),
    ]
    package static let permissions = [Permission.readDataActions, .manageDataActions]
    /// Only the previous release uses `outages_in_a_row` and `open_until`.
    package static let migrations = [
        """
        CREATE TABLE data_actions (
            id text COLLATE "C" PRIMARY KEY,
            integration text NOT NULL,
            division text,
            calls bigint NOT NULL DEFAULT 0,
            failures bigint NOT NULL DEFAULT 0,
            outages_in_a_row bigint NOT NULL DEFAULT 0,
            open_until timestamptz,
            last_failure text,
            last_failure_at timestamptz
        );
        CREATE TABLE data_action_calls (
            action text COLLATE "C" NOT NULL REFERENCES data_actions ON DELETE CASCADE,
            hour timestamptz NOT NULL,
            outcome text NOT NULL,
            bucket integer NOT NULL,
            calls bigint NOT NULL,
            milliseconds bigint NOT NULL,
            PRIMARY KEY (action, hour, outcome, bucket)
        );
        """,
        TemplateMigrations.correction.migration,
    ]

    /// Inputs, responses and outputs are not stored.
    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }

    package static func install(in registry: inout Registry, _ services: Services) {
        let runner = DataActionRunner(services)
        registry.add(runner.integrations)
        registry.add(runner.actions)
        registry.jobs.append(TemplateMigrations.correction.job(services))
        registry.routes += [TestRoute(runner).route] + DataActionStatistics.routes
        if services.settings.servesDemo { registry.routes += SampleCRM(runner.integrations).routes }
        services.metrics.register { try await ActionStatisticsStore(services: services).metrics() }
    }
}

extension Permission {
    static let readDataActions = Permission("dataActions.read", roles: [.admin, .supervisor, .rulesAuthor])
    static let manageDataActions = Permission("dataActions.manage", roles: [.admin])
}
