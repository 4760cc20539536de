import AppCore
import Drafts

/// Bots, and the record of their sessions.
package enum Bots: Feature {
    package static let name = "bots"
    package static let permissions = [Permission.readBots, .editBots]
    package static let migrations = [
        """
        CREATE TABLE bot_sessions (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            conversation text,
            lease bigint NOT NULL,
            flow text NOT NULL,
            step text NOT NULL,
            bot text NOT NULL,
            division text NOT NULL,
            language text NOT NULL,
            started_at timestamptz NOT NULL,
            tasks json NOT NULL DEFAULT '[]',
            is_waiting boolean NOT NULL DEFAULT false,
            reason text,
            ending text,
            summary text,
            code text,
            UNIQUE (conversation, lease, flow, step)
        );
        CREATE INDEX bot_sessions_by_time ON bot_sessions (started_at);
        CREATE INDEX bot_sessions_by_bot ON bot_sessions (bot, id);
        CREATE INDEX bot_sessions_open ON bot_sessions (conversation) WHERE ending IS NULL;
        CREATE TABLE bot_turns (
            session bigint NOT NULL REFERENCES bot_sessions ON DELETE CASCADE,
            number integer NOT NULL,
            result text NOT NULL,
            unmatched text,
            PRIMARY KEY (session, number)
        );
        CREATE TABLE bot_splits (flow text NOT NULL, step text NOT NULL, sessions bigint NOT NULL, PRIMARY KEY (flow, step));
        """,
        "ALTER TABLE bot_sessions ADD last_turn_at timestamptz",
        "ALTER TABLE bot_sessions ADD context json",
        "ALTER TABLE bot_sessions ADD redactions integer NOT NULL DEFAULT 0",
        "ALTER TABLE bot_sessions ADD sent_turn bigint",
        correction.migration,
    ]
    private static let correction = ConfigurationCorrection<Bot>("bots.starter", script: starterHours)
    /// Replaces the example hours that new bots had. An author who has edited or translated them has chosen them.
    private static let starterHours = """
        UPDATE configuration
        SET document = regexp_replace(
            document::text, '"reply": *"' || example || '"', '"reply":"{{openingHours}}"')::json
        FROM (VALUES ('We are open Monday to Friday, from 9:00 to 17:00.')) AS starter (example)
        WHERE kind = 'bots' AND cardinality(string_to_array(document::text, example)) = 2
        """

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any MessageContextObserver.Type).self, by: SessionData.self)
    }

    package static func personalData(_ services: Services) -> (any PersonalData)? { SessionData() }

    package static func install(in registry: inout Registry, _ services: Services) {
        let runner = BotRunner(services)
        let closer = SessionCloser(runner: runner)
        registry.add(runner.bots)
        let drafts = DraftStore(runner.bots, services)
        registry.routes += AuthoringRoutes(runner: runner, drafts: drafts).routes + DraftRoutes(drafts).routes
        registry.routes += [ProposalRoute(runner: runner).route, BotStatistics.route]
        registry.routes += ExampleRoutes(bots: runner.bots).routes
        BotReports.register()
        registry.startupSteps.append { try await BotReports.addNames(in: services.database) }
        registry.jobs += [closer.job, correction.job(services)]
        registry.feedConsumers.append(closer)
    }
}

extension Permission {
    static let readBots = Permission("bots.read", roles: [.admin, .rulesAuthor, .supervisor, .reporting])
    static let editBots = Permission("bots.edit", roles: [.admin, .rulesAuthor])
}
