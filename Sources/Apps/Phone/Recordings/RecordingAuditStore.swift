import AppCore
import Database
import Foundation

struct RecordingAccess: APIModel {
    static let rules = ["user": FieldRule(note: "The word policy stands for the system.")]
    let id: Int
    let time: Date
    let user: String
    let action: RecordingAudit.Action
    let refused: Bool
    let conversation: String
    let recording: String?
}

/// The table of accesses to recordings.
struct RecordingAuditStore {
    struct Filter {
        let period: QueryPeriod
        let conversation: String?
        let user: String?
        let action: RecordingAudit.Action?
        let isRefused: Bool?
    }

    let services: Services

    func add(
        _ action: RecordingAudit.Action, of conversation: String, in division: String?, by author: String,
        recording: String?, isRefused: Bool, in database: some SQLExecutor
    ) async throws {
        try await database.query(
            """
            INSERT INTO recording_audit (time, author, action, is_refused, conversation, division, recording)
            VALUES (
                \(services.now), \(author), \(action.rawValue), \(isRefused), \(conversation), \(division),
                \(recording))
            """)
    }

    /// Returns a page of the accesses in the reader's divisions, newest first.
    func page(
        _ filter: Filter, for reader: Principal, before cursor: Int, limit: Int
    ) async throws -> ItemList<RecordingAccess> {
        var conditions: [SQL] = ["id < \(cursor)", filter.period.condition(on: "time")]
        if let conversation = filter.conversation { conditions.append("conversation = \(conversation)") }
        if let user = filter.user { conditions.append("author = \(user)") }
        if let action = filter.action { conditions.append("action = \(action.rawValue)") }
        if let isRefused = filter.isRefused { conditions.append("is_refused = \(isRefused)") }
        if !reader.seesAllDivisions { conditions.append("division = ANY(\(reader.divisions + [""]))") }
        let rows = try await services.database.query(
            """
            SELECT id, time, author AS "user", action, is_refused AS refused, conversation, recording
            FROM recording_audit WHERE \(sql: conditions.joined(" AND ")) ORDER BY id DESC LIMIT \(limit + 1)
            """)
        return try ItemList(rows: rows, limit: limit, services)
    }
}
