import AppCore
import Database
import Foundation

/// A conversation from its start or reopening to its end.
struct QualityInteraction: APIModel {
    enum Storage: String, Choice {
        case available, archived, deleted
    }

    static let rules = [
        "agent": FieldRule(note: "The last one."), "seconds": FieldRule(note: "With agents."),
        "policies": FieldRule(note: "Those that matched when it ended."),
        "protection": FieldRule(note: "The reason for which it is protected from deletion."),
        "isHeld": FieldRule(note: "Whether its deletion is due, and waits for a legal hold or its protection to end."),
        "problem": FieldRule(note: "Why its transcription or its export has failed."),
        "sentiment": FieldRule(.integer(-100...100), note: "The customer's, from -100 to 100."),
        "trend": FieldRule(.integer(-100...100), note: "From -100 to 100; above 0 if it ended better than it began."),
    ]
    /// The columns that ``init(_:)`` reads.
    static let columns =
        "quality_interactions.*, to_json(agents) AS agent_list, to_json(policies) AS policy_list, to_json(topics) AS topic_list"

    let id: Int
    let conversation: String
    let startedAt: Date
    let endedAt: Date
    let division: String
    let queue: String
    let agent: String?
    let agents: [String]
    let flow: String?
    let mediaType: String
    let channel: String?
    let direction: String
    let seconds: Int
    let policies: [String]
    let storage: Storage
    let deleteAt: Date?
    let archiveAt: Date?
    let screensDeleteAt: Date?
    let protection: String?
    let isHeld: Bool
    let problem: String?
    let sentiment: Int?
    let trend: Int?
    let topics: [String]

    init(_ row: Row) throws {
        func text(_ column: String) throws -> String? {
            try row.optional(column).flatMap { (text: String) in text.isEmpty ? nil : text }
        }
        (id, conversation, startedAt, endedAt) = try (
            row.get("id"), row.get("conversation"), row.get("began"), row.get("ended")
        )
        (division, queue, mediaType, direction) = try (
            row.get("division"), row.get("queue"), row.get("media"), row.get("direction")
        )
        (agent, flow, channel, protection, problem) = try (
            text("agent"), text("flow"), text("channel"), text("protection"), text("problem")
        )
        (agents, policies, topics) = try (row.json("agent_list"), row.json("policy_list"), row.json("topic_list"))
        (seconds, isHeld, storage) = try (
            row.get("seconds"), row.get("is_held"), Storage(rawValue: row.get("storage")) ?? .available
        )
        (deleteAt, archiveAt, screensDeleteAt) = try (
            row.optional("delete_at"), row.optional("archive_at"), row.optional("screens_delete_at")
        )
        (sentiment, trend) = try (row.optional("sentiment"), row.optional("trend"))
    }

    var isSpoken: Bool { mediaType == "voice" || mediaType == "callback" }

    /// A condition on a table of recordings, with the columns `conversation` and `started_at`. One that starts after the end,
    /// as a voicemail or a screen during wrap-up can, belongs here unless the conversation was reopened before it.
    var owns: SQL {
        """
        conversation = \(conversation) AND \(id) = (
            SELECT own.id FROM quality_interactions own WHERE own.conversation = \(conversation)
            ORDER BY own.began <= started_at DESC, CASE WHEN own.began <= started_at THEN own.ended END DESC, own.ended LIMIT 1)
        """
    }

    static func all(where condition: SQL, in database: some SQLExecutor) async throws -> [Self] {
        try await database.query("SELECT \(raw: columns) FROM quality_interactions WHERE \(sql: condition)").map(
            Self.init)
    }

    /// - Throws: a 404 ``Problem`` unless the user may see it.
    static func read(_ id: Int?, for user: Principal, in database: some SQLExecutor) async throws -> Self {
        guard
            let found = try await all(where: "id = \(id) AND NOT is_new AND \(sql: user.visibleRows)", in: database)
                .first
        else {
            throw Problem.notFound("such interaction")
        }
        return found
    }
}
