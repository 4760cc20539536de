import AppCore
import Database
import Foundation

/// Keeps a closed question's masking in force for an answer that is still on its way.
///
/// It covers the customer's next message however late it is, and those that were queued behind it.
struct LateAnswers {
    static let burst: TimeInterval = 5
    /// A run also masks in its thread's later conversations for this long after its end.
    private static let threadWait: TimeInterval = 72 * 3_600

    let services: Services
    /// The ids of the thread's conversations, as an array.
    var thread: SQL = "'{}'"

    /// Copies the masking of the run's open question. Call it before the question closes.
    func expect(for run: RunStore.Run) async throws {
        try await services.database.query(
            """
            UPDATE flow_runs run SET late_is_concealed = is_concealing, late_masks = masks, late_until = CASE
                WHEN EXISTS (SELECT FROM flow_run_inputs input
                    WHERE input.conversation = run.conversation AND input.number > consumed)
                THEN \(services.now + Self.burst)::timestamptz
                ELSE 'infinity' END
            FROM flow_run_states latest WHERE run.id = \(run.id) AND latest.id = run.id AND revision = \(run.revision)
                AND (is_concealing OR masks IS NOT NULL AND NOT coalesce(
                    late_is_concealed AND late_until > \(services.now), false))
            """)
    }

    /// Selects the masking that is in force, as at most one row.
    func masking(in conversation: String) -> SQL {
        """
        SELECT late_is_concealed, late_masks FROM flow_runs
        WHERE \(sql: applies(to: conversation)) AND late_until > \(services.now)
        ORDER BY late_is_concealed DESC, number DESC LIMIT 1
        """
    }

    func isConcealing(in conversation: String) async throws -> Bool {
        try await services.database.query(masking(in: conversation)).first?.optional("late_is_concealed") ?? false
    }

    /// - Parameter isAsked: whether the flow has repeated the question, and so takes the message as its answer.
    func didArrive(in conversation: String, isAsked: Bool, _ database: some SQLExecutor) async throws {
        let end: Date = services.now + (isAsked ? 0 : Self.burst)
        try await database.query(
            """
            UPDATE flow_runs SET late_until = \(end) WHERE \(sql: applies(to: conversation)) AND late_until > \(end)
            """)
    }

    private func applies(to conversation: String) -> SQL {
        """
        conversation = ANY(array_append(\(sql: thread)::text[], \(conversation)::text))
            AND (conversation = \(conversation) OR ended_at IS NULL OR ended_at > \(services.now - Self.threadWait))
        """
    }
}
