import Alerts
import AppCore
import Database
import FlowEngine
import Foundation
import JSONDocuments
import JourneyEvents
import TandemSDK

/// Commits the progress of runs. A revision number rejects the writes of an instance that another has overtaken.
struct RunStore: Sendable {
    /// A run that has not ended.
    struct Run: Decodable {
        let id: String
        /// Nil after an erasure.
        let conversation: String?
        let lease: Int
        let phase: RunPhase?
        var revision: Int
    }

    /// The run was changed, ended or erased since it was read.
    struct Overtaken: Error {}

    let services: Services

    /// Returns the id of the new run, or of the one that the lease already has.
    func insert(
        _ progress: RunProgress, of program: FlowProgram, on conversation: Conversation, in phase: RunPhase? = nil
    ) async throws -> String {
        let id = "r-" + Signer.randomID()
        let due = progress.opening?.deadline ?? services.now
        return try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(conversation.id, in: transaction)
            let stored: String = try await transaction.query(
                """
                INSERT INTO flow_runs (id, flow, version, division, conversation, lease, media_type, first_message,
                    phase, agent_left_at, started_at)
                VALUES (\(id), \(program.root.id), \(program.root.version),
                    \(program.flow.division ?? conversation.division),
                    \(conversation.id), \(phase?.number(in: conversation) ?? conversation.lease?.number),
                    \(conversation.mediaType), \((conversation.messageCount ?? 0) + 1), \(phase?.rawValue),
                    \(conversation.endedAt), \(progress.path.changed.first?.time ?? services.now))
                ON CONFLICT (conversation, lease) DO UPDATE SET lease = excluded.lease RETURNING id
                """)[0].get("id")
            guard stored == id else { return stored }
            try await transaction.query(
                """
                INSERT INTO flow_run_states (id, sealed, masks)
                VALUES (\(id), \(try seal(progress, id)), \(progress.masks))
                """)
            // Only self-service is a flow's start, so that a queue's flow does not count as the customer's return.
            let start = journeyEvent(
                phase == nil ? .flowStartEvent : .queueFlowStartEvent, in: conversation.id,
                lease: phase?.number(in: conversation) ?? conversation.lease?.number ?? 0,
                ["flow": program.root.id, "phase": phase?.rawValue, "queue": phase.map { _ in conversation.queue }],
                at: progress.path.changed.first?.time)
            try await write(progress.path, of: id, on: conversation.id, with: [start], in: transaction)
            try await services.jobs.schedule(RunJob.name, key: id, at: due, in: transaction)
            return id
        }
    }

    func id(ofRunOn conversation: Conversation) async throws -> String? {
        try await services.database.query(
            "SELECT id FROM flow_runs WHERE conversation = \(conversation.id) AND lease = \(conversation.lease?.number)"
        ).first?.get("id")
    }

    /// Returns nil if the run has ended. The progress is nil after a restore or an erasure, or if it cannot be read.
    func load(_ id: String) async throws -> (run: Run, progress: RunProgress?)? {
        let rows = try await services.database.query(
            """
            SELECT id, conversation, lease, phase, coalesce(revision, 0) AS revision, sealed, redacted::text
            FROM flow_runs LEFT JOIN flow_run_states USING (id) WHERE id = \(id) AND state = 'running'
            """)
        guard let row = rows.first else { return nil }
        let run = try row.decode(Run.self)
        let owner = "flow-runs/\(id)"
        guard let sealed: String = try row.optional("sealed"), let text = services.openOrReport(sealed, for: owner)
        else {
            return (run, nil)
        }
        var progress = services.decodeOrReport(owner) {
            try TandemJSON.decode(RunProgress.self, from: Array(text.utf8))
        }
        progress?.redact(try Self.redactedMessages(in: row))
        return (run, progress)
    }

    /// Makes the conversation's runs drop what they have taken from these messages. Each run changes its own state,
    /// because a new revision would stop one on a call.
    func announceRedaction(of numbers: [Int], in conversation: String, _ transaction: Transaction) async throws {
        guard !numbers.isEmpty else { return }
        try await transaction.query(
            """
            UPDATE flow_run_states SET redacted = \(try numbers.jsonText())
            WHERE id IN (SELECT id FROM flow_runs WHERE conversation = \(conversation))
            """)
        try await wake(where: "conversation = \(conversation) AND sealed IS NOT NULL", in: transaction)
    }

    func redactedMessages(of run: Run) async throws -> [Int] {
        try await services.database.query("SELECT redacted::text FROM flow_run_states WHERE id = \(run.id)")
            .flatMap(Self.redactedMessages)
    }

    private static func redactedMessages(in row: Row) throws -> [Int] {
        guard let json: String = try row.optional("redacted") else { return [] }
        return try TandemJSON.decode([Int].self, from: Array(json.utf8))
    }

    /// Commits the state, the consumed message's number, the pending effects and the path together.
    /// - Parameter replacingPath: drops the stored path, for a run that has started again.
    func save(_ progress: RunProgress, of run: Run, replacingPath: Bool = false) async throws {
        try await services.database.transaction { transaction in
            let updated = try await transaction.query(
                """
                UPDATE flow_run_states SET revision = revision + 1, sealed = \(try seal(progress, run.id)),
                    masks = \(progress.masks),
                    consumed = \(progress.consumed), question = \(progress.openPrompt),
                    is_concealing = \(progress.isConcealing)
                WHERE id = \(run.id) AND revision = \(run.revision) RETURNING id
                """)
            guard !updated.isEmpty else { throw Overtaken() }
            if let choices = try progress.choices?.jsonText() {
                try await transaction.query("UPDATE flow_runs SET choices = \(choices) WHERE id = \(run.id)")
            }
            if replacingPath { try await transaction.query("DELETE FROM flow_run_steps WHERE run = \(run.id)") }
            try await write(progress.path, of: run.id, on: run.conversation, in: transaction)
        }
    }

    /// Records the end of a run, and deletes its variables and concealed answers.
    func finish(_ run: Run, _ progress: RunProgress?, as state: FlowRun.State, queue: String?) async throws {
        var path = progress?.path ?? RunPath()
        path.end(as: state)
        let isLost = progress == nil && state == .expired
        let error = isLost ? "The run's state was lost, as happens in a restore." : progress?.error
        try await services.database.transaction { transaction in
            let deleted = try await transaction.query(
                "DELETE FROM flow_run_states WHERE id = \(run.id) AND revision = \(run.revision) RETURNING id")
            guard progress == nil || !deleted.isEmpty else { throw Overtaken() }
            try await write(path, of: run.id, on: run.conversation, in: transaction)
            // A run in a phase has none, and can end after the start of its thread's next run.
            try await transaction.query(
                """
                UPDATE flow_run_inputs SET sealed = NULL
                WHERE conversation = \(run.conversation) AND sealed IS NOT NULL AND \(run.phase == nil)
                """)
            let ended = try await transaction.query(
                """
                UPDATE flow_runs SET state = \(state.rawValue), queue = \(queue), error = \(error),
                    ended_at = \(services.now),
                    last_message = \(progress?.prompt ?? 0), step = \(sql: FlowRun.lastStep)
                WHERE id = \(run.id) AND state = 'running' RETURNING *
                """)
            guard let row = ended.first else { return }
            if let conversation: String = try row.optional("conversation") {
                try await JourneyInbox.add([endEvent(of: run, in: conversation, as: state, row)], in: transaction)
            }
            guard state == .failed else { return }
            try await AlertInbox(services).raise(row.decode(RunFailure.self).alert, in: transaction)
        }
        if run.phase != nil, let conversation = run.conversation { announcePhase(of: conversation) }
    }

    func announcePhase(of conversation: String) {
        services.hub.publish(Signal("changed", on: PhaseFlows.topic(of: conversation)))
    }

    func wakeAll(in database: Database) async throws { try await wake(where: "true", in: database) }

    func wake(conversation: String) async throws {
        try await wake(where: "conversation = \(conversation)", in: services.database)
    }

    /// Wakes each conversation's run, unless it has consumed the message at the same index.
    func wake(
        conversations: [String], messages: [Int], traces: [String: String], in transaction: Transaction
    ) async throws {
        let numbers = messages.map { String($0) }
        try await wake(
            where: """
                conversation = ANY(\(conversations)) AND EXISTS (
                    SELECT FROM unnest(\(conversations)::text[], \(numbers)::bigint[]) AS event (subject, message)
                    WHERE subject = conversation AND message > coalesce(consumed, 0))
                """, traces: traces, in: transaction)
    }

    /// Makes the jobs of the matching runs due now.
    /// - Parameter traces: the trace to continue for each conversation.
    private func wake(where condition: SQL, traces: [String: String] = [:], in database: any SQLExecutor) async throws {
        let runs = try await database.query(
            """
            SELECT id, conversation FROM flow_runs LEFT JOIN flow_run_states USING (id)
            WHERE state = 'running' AND \(sql: condition)
            """)
        for run in runs {
            let conversation: String? = try run.optional("conversation")
            try await Trace(id: conversation.flatMap { traces[$0] }).run {
                try await services.jobs.schedule(RunJob.name, key: run.get("id"), at: services.now, in: database)
            }
        }
    }

    private func seal(_ progress: RunProgress, _ id: String) throws -> String {
        services.secrets.seal(try progress.jsonText(), for: "flow-runs/\(id)")
    }

    /// The feed adds the duration of self-service.
    private func endEvent(
        of run: Run, in conversation: String, as state: FlowRun.State, _ row: Row
    ) throws -> AnalysisEvent {
        var properties: [String: String?] = try [
            "flow": row.optional("flow"), "step": row.optional("step"), "result": state.rawValue,
        ]
        guard let phase = run.phase else {
            return journeyEvent(.flowEndEvent, in: conversation, lease: run.lease, properties)
        }
        properties["phase"] = phase.rawValue
        properties["seconds"] = "\(max(0, Int(services.now.timeIntervalSince(try row.get("started_at")))))"
        return journeyEvent(.queueFlowEndEvent, in: conversation, lease: run.lease, properties)
    }

    private func journeyEvent(
        _ type: AnalysisEvent.Kind, in conversation: String, lease: Int, _ properties: [String: String?],
        at time: Date? = nil
    ) -> AnalysisEvent {
        AnalysisEvent(
            type, at: time ?? services.now, conversation: conversation, properties: properties,
            key: AnalysisEvent.key(of: type, lease: lease, in: conversation))
    }

    /// Stores the changed steps with their events for the journey, which follow those in `earlier`.
    private func write(
        _ path: RunPath, of run: String, on conversation: String?, with earlier: [AnalysisEvent] = [],
        in transaction: Transaction
    ) async throws {
        guard !path.changed.isEmpty else { return try await JourneyInbox.add(earlier, in: transaction) }
        let events = path.changed.sorted { $0.number < $1.number }.compactMap { visit in
            conversation.flatMap { visit.milestone?.event(in: $0, key: "\(run) \(visit.number)") }
        }
        let visits = try path.changed.jsonText()
        try await transaction.query(
            """
            WITH journey AS (\(sql: JourneyInbox.insertion(of: earlier + events)))
            INSERT INTO flow_run_steps
            SELECT \(run), number, flow, version, step, time, exit, ending, detail, name, success, score
            FROM json_populate_recordset(NULL::flow_run_steps, \(visits))
            ON CONFLICT (run, number) DO UPDATE SET (exit, ending, detail, name, success, score)
                = (excluded.exit, excluded.ending, excluded.detail, excluded.name, excluded.success, excluded.score)
            """)
    }
}
