import AppCore
import Bots
import Desktop
import Database
import MessageStore
import Recordings
import Reporting

/// Quality and compliance.
package enum Quality: RecordingObserver, ConversationProtector, RollbackRepair, TimelineSource {
    package static let name = "quality"
    package static let permissions: [Permission] = [
        .manageQuality, .reviewQuality, .evaluate, .assignEvaluations, .readOwnEvaluations, .protectInteractions,
        .pauseRecordings,
    ]
    package static let fileTables = ["screen_chunks"]
    package static let automaticTables = ["quality_interactions", "quality_transcripts"]
    package static let usageQueries = ["surveys": "SELECT FROM surveys"]
    package static let migrations = [
        schema,
        """
        CREATE INDEX CONCURRENTLY IF NOT EXISTS quality_interactions_protected ON quality_interactions (conversation)
        WHERE protection IS NOT NULL
        """,
        "ALTER TABLE quality_interactions ADD reopened_at timestamptz, ADD returned_at timestamptz",
        """
        ALTER TABLE evaluations ADD automatic json, ADD answered integer, ADD omitted integer, ADD is_withheld boolean,
            ADD seen_by text[], ADD is_assisted boolean;
        CREATE VIEW evaluator_scores AS SELECT * FROM evaluations WHERE evaluator <> '';
        CREATE VIEW automatic_scores AS SELECT * FROM evaluations WHERE evaluator = '';
        """,
        // Automatic rows far outnumber the others, which these three keep quick to find.
        "CREATE INDEX CONCURRENTLY IF NOT EXISTS evaluator_scores_by_time ON evaluations (began) WHERE evaluator <> ''",
        """
        CREATE INDEX CONCURRENTLY IF NOT EXISTS evaluations_with_evaluator ON evaluations (id)
        WHERE evaluator <> '' OR is_assisted
        """,
        "CREATE INDEX CONCURRENTLY IF NOT EXISTS evaluations_disputed ON evaluations (id) WHERE state = 'disputed'",
        "ALTER TABLE quality_interactions ADD sentiment_source text",
        """
        CREATE INDEX CONCURRENTLY IF NOT EXISTS quality_transcripts_outdated ON quality_transcripts (interaction)
        WHERE \(SearchEntry.isOutdated)
        """,
        """
        CREATE TABLE screen_pauses (
            conversation text COLLATE "C" NOT NULL, agent text NOT NULL, began timestamptz NOT NULL, ended timestamptz
        );
        CREATE UNIQUE INDEX ON screen_pauses (conversation, agent) WHERE ended IS NULL;
        CREATE INDEX ON screen_pauses (conversation);
        CREATE INDEX ON screen_pauses (agent, ended);
        CREATE TABLE screen_coverage (
            interaction bigint REFERENCES quality_interactions ON DELETE CASCADE, segment text,
            division text NOT NULL, queue text NOT NULL, agent text NOT NULL, media text NOT NULL,
            began timestamptz NOT NULL, updated timestamptz NOT NULL, required integer NOT NULL,
            missing integer NOT NULL, PRIMARY KEY (interaction, segment)
        );
        CREATE INDEX ON screen_coverage (began);
        CREATE INDEX ON screen_coverage USING gist (tstzrange(began, updated, '[]')) WHERE updated - began > '1 hour';
        """,
        "ALTER TABLE screen_parts ADD connected_monitors integer; ALTER TABLE screen_coverage ADD monitor_missing integer",
        """
        -- An invitation after every conversation was the default.
        UPDATE configuration SET document = regexp_replace(document::text, '"quietDays": *0', '"quietDays":7')::json
        WHERE kind = 'quality-policies' AND document->'survey'->>'quietDays' = '0'
        """,
        // Totals from fewer than half of the questions move to columns that no report reads.
        """
        ALTER TABLE evaluations ADD partial_score float8, ADD partial_critical_score float8;
        UPDATE evaluations
        SET partial_score = score, partial_critical_score = critical_score, score = NULL, critical_score = NULL
        WHERE evaluator = '' AND answered < omitted AND is_fatal IS NOT TRUE AND is_assisted IS NOT TRUE
        """,
        RetentionJob.migration,
    ]
    package static let protectedConversations: SQL =
        "SELECT conversation FROM quality_interactions WHERE protection IS NOT NULL"

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any RevocationSource.Type).self, by: Self.self)
        declarations.provide((any RecordingObserver.Type).self, by: Self.self)
        declarations.provide((any ConversationProtector.Type).self, by: Self.self)
        declarations.provide((any RollbackRepair.Type).self, by: Self.self)
        declarations.provide((any OverviewSource.Type).self, by: ScreenRoutes.self)
        declarations.provide((any ConversationTextSource.Type).self, by: Self.self)
        declarations.provide((any MessageContextObserver.Type).self, by: Analysis.self)
        declarations.provide((any TimelineSource.Type).self, by: Self.self)
    }

    package static func timeline(of conversation: String, in transaction: Transaction) async throws -> [TimelineEntry] {
        try await SurveyStore.answered(in: conversation, transaction).compactMap { survey in
            let scores = [survey.satisfaction.map { "\($0) of 5" }, survey.nps.map { "\($0) of 10" }].compactMap(\.self)
            guard let time = survey.answeredAt, !scores.isEmpty else { return nil }
            let sentence = "The customer rated % \(scores.joined(separator: " and ")) in a survey"
            return TimelineEntry("rated", at: time, sentence, agent: survey.agent)
        }
    }

    package static func strayFiles(_ services: Services) throws -> StrayFiles? {
        try StrayFiles(in: services.store(for: .exports), namesConversations: true) { key in
            guard let name = key.wholeMatch(of: /([cw]-[0-9a-z]{26})-[0-9]+(?:[.]json|-[0-9a-f]{32}[.](?:wav|webm))/)
            else {
                return false
            }
            return try await !InteractionStore(services).exportKeys(of: [String(name.1)]).contains(key)
        }
    }

    package static func personalData(_ services: Services) -> (any PersonalData)? { QualityData(services: services) }

    package static func didStoreRecording(
        of conversation: String, _ services: Services, in transaction: Transaction
    ) async throws {
        try await InteractionStore(services, in: transaction).revise(conversation: conversation)
    }

    package static func didDeleteUser(_ id: String, _ services: Services, in transaction: Transaction) async throws {
        try await SavedSearchStore(services, in: transaction).deleteAll(of: id)
        try await EvaluationStore(services, in: transaction).detachUser(id)
    }

    package static func install(in registry: inout Registry, _ services: Services) {
        let stores = QualityStores(services)
        registry.add(stores.topics)
        registry.add(stores.programs)
        registry.add(stores.forms)
        registry.add(stores.surveyForms)
        registry.add(stores.policies)
        registry.routes +=
            InteractionRoutes(stores: stores).routes + SearchRoutes(stores: stores).routes
            + TopicRoutes(stores: stores).routes
        registry.routes +=
            PolicyRoutes(stores: stores).routes + FormRoutes(stores: stores).routes
            + EvaluationRoutes(stores: stores).routes
        registry.routes +=
            CalibrationRoutes(stores: stores).routes + SurveyRoutes(services: services).routes + [RatingListRoute.route]
            + ScreenRoutes(stores: stores).routes + PolicyExportRoutes.routes
        registry.jobs += [InteractionJob(stores: stores).kind, Quotas(stores: stores).job]
        registry.routes.append(AgreementRoute(stores: stores).route)
        registry.jobs += ScoringJob(stores: stores).kinds
        registry.jobs += [ProtectionJob(services: services).kind, CoverageJob(stores: stores).kind]
        registry.jobs += [RetentionJob(services: services).kind, TranscriptReindexJob.kind(services)]
        registry.startupJobs.append(TranscriptReindexJob.name)
        registry.feedConsumers.append(InteractionConsumer(services: services))
        QualityReports.register()
    }
}

extension Permission {
    static let manageQuality = Permission("quality.manage", roles: [.admin], extraRoles: [.qualityAdmin])
    static let reviewQuality = Permission(
        "quality.review", roles: [.admin, .supervisor, .compliance], extraRoles: [.qualityAdmin, .qualityEvaluator])
    static let evaluate = Permission(
        "evaluations.score", roles: [.admin, .supervisor], extraRoles: [.qualityAdmin, .qualityEvaluator])
    static let assignEvaluations = Permission(
        "evaluations.assign", roles: [.admin, .supervisor], extraRoles: [.qualityAdmin])
    static let readOwnEvaluations = Permission("evaluations.own", roles: [.agent], isEmbeddable: true)
    static let protectInteractions = Permission(
        "recordings.protect", roles: [.admin, .compliance], extraRoles: [.qualityAdmin])
    static let pauseRecordings = Permission(
        "recordings.pause", roles: [.admin, .supervisor, .integration, .agent], isEmbeddable: true)
}

extension KindInfo {
    static func quality(_ path: String, _ title: String, _ singular: String, _ description: String) -> KindInfo {
        KindInfo(
            path: path, title: title, singular: singular, description: description, read: .reviewQuality,
            write: .manageQuality)
    }
}
