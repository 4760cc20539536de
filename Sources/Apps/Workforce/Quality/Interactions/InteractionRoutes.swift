import AppCore
import Database
import Foundation
import JSONDocuments
import Recordings

/// An interaction with its transcript and results, and the commands on its storage.
struct InteractionRoutes: Sendable {
    private struct QualityDetail: APIModel {
        static let rules = [
            "recordings": FieldRule(note: "The ids of the conversation's recordings that belong to it."),
            "names": FieldRule(note: "Of its topics."),
        ]
        let interaction: QualityInteraction
        let lines: [TranscriptLine]
        let names: [String: String]
        let recordings: [String]
        let screens: [ScreenPart]
        let evaluations: [EvaluationSummary]
        let survey: SurveyResponse?
    }

    private struct Protection: APIModel {
        static let schemaName = "InteractionProtection"
        static let rules = ["reason": FieldRule(.text(1...500))]
        let reason: String
    }

    /// A restored recording returns to the archive after this long.
    private static let restoredPeriod: TimeInterval = 7 * 86_400

    let stores: QualityStores
    private var services: Services { stores.services }

    var routes: [Route] {
        let (path, review, protect) = (
            "/quality-interactions/{id}", Access.permission(.reviewQuality), Access.permission(.protectInteractions)
        )
        return [
            Route(
                .get, "/conversations/{id}/quality-interactions", "List the ended interactions of a conversation",
                access: review
            ) { call, user in
                ItemList(
                    try await QualityInteraction.all(
                        where:
                            "conversation = \(call["id"]) AND NOT is_new AND \(sql: user.visibleRows) ORDER BY ended DESC LIMIT 100",
                        in: services.database))
            },
            Route(
                .get, path, "Read an interaction with its transcript, evaluations and survey", access: review,
                handler: read),
            Route(.put, "\(path)/protection", "Keep policies from deleting an interaction", access: protect) {
                (call, user, input: Protection) in
                try await change(call, user, .protect, "protection = \(input.reason)")
            },
            Route(.delete, "\(path)/protection", "Let policies delete an interaction again", access: protect) {
                call, user in
                try await change(call, user, .unprotect, "protection = NULL")
            },
            Route(
                .post, "\(path)/restore", "Bring recordings back from the archive for a week",
                access: .permission(.playRecordings)
            ) { call, user in
                try await change(
                    call, user, .restore, "storage = 'available', archive_at = \(services.now + Self.restoredPeriod)")
            },
        ]
    }

    @Sendable private func read(_ call: Call, _ user: Principal) async throws -> QualityDetail {
        let database = services.database
        let interaction = try await QualityInteraction.read(Int(call["id"]), for: user, in: database)
        try await RecordingAudit(services).record(
            .readTranscript, of: interaction.conversation, in: interaction.division, by: user.id, in: database)
        var names: [String: String] = [:]
        for topic in interaction.topics { names[topic] = try await stores.topics.document(topic)?.name }
        return try await QualityDetail(
            interaction: interaction, lines: Transcript.read(interaction.id, in: database).lines, names: names,
            recordings: RecordingStore(services).recordings(where: interaction.owns).map(\.id),
            screens: ScreenParts(services: services).all(where: interaction.owns),
            evaluations: EvaluationSummary.all(
                where: "interaction = \(interaction.id) AND calibration = '' ORDER BY id LIMIT 100", in: database),
            survey: SurveyResponse.all(where: "interaction = \(interaction.id)", in: database).first)
    }

    private func change(
        _ call: Call, _ user: Principal, _ action: RecordingAudit.Action, _ assignments: SQL
    ) async throws -> QualityInteraction {
        let known = try await QualityInteraction.read(Int(call["id"]), for: user, in: services.database)
        return try await services.database.transaction { transaction in
            guard
                let interaction = try await QualityInteraction.all(
                    where: "id = \(known.id) FOR UPDATE", in: transaction
                ).first, interaction.storage != .deleted
            else {
                throw Problem.conflict("The interaction's recordings have been deleted.")
            }
            if action == .restore {
                guard interaction.storage == .archived else { return interaction }
                try await RecordingStore(services).setArchived(false, where: interaction.owns, in: transaction)
            }
            try await transaction.query("UPDATE quality_interactions SET \(sql: assignments) WHERE id = \(known.id)")
            try await RecordingAudit(services).record(
                action, of: known.conversation, in: known.division, by: user.id, in: transaction)
            try await InteractionJob.wake(where: "id = \(known.id)", services, in: transaction)
            return try await QualityInteraction.read(known.id, for: user, in: transaction)
        }
    }
}
