import AppCore
import DataActions
import Database
import Foundation
import JSONDocuments

/// Turns pending tasks into items. A job takes one slice of its batch at a time, so a large file delays no other batch.
struct TaskWorker: Sendable {
    private struct PendingTask: Decodable {
        let id: Int
        let batch: String
        let tag: String
        let input: JSONValue
        let notation: Notation
        /// Stored before the item is submitted, so a task that has them is being resumed.
        let fields: JSONValue?
        let steps: [CaptureStep]
        let isReleased: Bool
        let receivedAt: Date
    }

    private struct EarlierTask: Decodable {
        let state: CapturedTask.State
        let conversation: String?
    }

    private struct FinishedTask: Decodable {
        let state: CapturedTask.State
        let point: String
        let division: String?
        let isReleased: Bool
        let isResent: Bool
    }

    private static let kind = "capture.run"
    /// Together they stay within the concurrent calls that an integration allows.
    private static let slots = 8
    private static let lanes = 4
    private static let slice = (rows: 64, time: Duration.seconds(5))
    /// Covers the most look-ups with all their attempts.
    private static let timeLimit: TimeInterval = 900
    static let outagePause: TimeInterval = 2
    /// The condition that the row `task` repeats the row `held`.
    private static let isResent: SQL = """
        held.tag = task.tag AND held.worktype = task.worktype AND held.point = task.point AND held.state = 'held'
            AND held.id < task.id
        """

    let points: ConfigurationStore<CapturePoint>
    let actions: DataActionRunner
    private let services: Services

    init(_ services: Services) {
        points = ConfigurationStore(services)
        actions = DataActionRunner(services)
        self.services = services
    }

    static func wake(_ batches: Set<String>, _ services: Services, in transaction: Transaction) async throws {
        for batch in batches.sorted() {
            try await services.jobs.schedule(kind, key: batch, at: services.now, in: transaction)
        }
    }

    var job: JobKind {
        JobKind(
            Self.kind, .atLeastOnce(attempts: .max), ownSlots: Self.slots, timeLimit: Self.timeLimit,
            isInteractive: true
        ) { job in
            do {
                return try await run(job.key)
            } catch let error where !(error is CancellationError) {
                // The usual back-off would leave tasks waiting long after an outage.
                services.failures.report("captured tasks are waiting", error)
                return .again(at: services.now + Self.outagePause)
            }
        }
    }

    private func run(_ batch: String) async throws -> JobKind.Outcome {
        let pending: SQL = "captured_tasks WHERE batch = \(batch) AND state = 'pending'"
        let rows = try await services.database.query(
            "SELECT * FROM \(sql: pending) AND due_at <= \(services.now) ORDER BY id LIMIT \(Self.slice.rows)")
        if let id: String = try rows.first?.get("point") {
            var found: Classifier?
            if let point = try await points.document(id) { found = try await Classifier(id, point, services) }
            try await process(rows, found)
        }
        guard try await !services.database.query("SELECT FROM \(sql: pending) LIMIT 1").isEmpty else { return .done }
        return .again(at: services.now + (rows.isEmpty ? 0.2 : 0))
    }

    /// Stops at the first error, and lets the tasks in flight finish.
    private func process(_ rows: [Row], _ classifier: Classifier?) async throws {
        let deadline = ContinuousClock.now + Self.slice.time
        var failure: (any Error)?
        await withTaskGroup(of: (any Error)?.self) { group in
            for (index, row) in rows.enumerated() {
                if index >= Self.lanes { failure = await group.next() ?? nil }
                guard failure == nil, .now < deadline else { break }
                group.addTask {
                    do {
                        try await process(row, classifier)
                        return nil
                    } catch {
                        // Longer than the job's pause, so that one task cannot block those after it.
                        try? await postpone(row.get("id"), by: Self.outagePause * 2)
                        return error
                    }
                }
            }
            for await error in group { failure = failure ?? error }
        }
        if let failure { throw failure }
    }

    private func postpone(_ id: Int, by seconds: TimeInterval) async throws {
        try await services.database.query(
            "UPDATE captured_tasks SET due_at = \(services.now + seconds) WHERE id = \(id)")
    }

    private func process(_ row: Row, _ classifier: Classifier?) async throws {
        let id: Int = try row.get("id")
        guard let classifier else {
            let verdict = Classifier.Verdict(errors: [.init(detail: CapturePoint.missingWorktype)])
            return try await finish(id, .init(fields: [:], verdict: verdict, ending: .held))
        }
        let task = try row.decode(PendingTask.self)
        let reading = classifier.shape.read(task.input, task.notation)
        var progress = Classifier.Progress(fields: reading.fields.setting(TaskShape.tag, to: .text(task.tag)))
        let isResumed = task.fields != nil
        if let fields = task.fields {
            progress.fields = fields
            progress.steps = task.steps
        }
        if reading.errors.isEmpty, let other = try await earlierTask(than: task, classifier.point) {
            guard other.state != .pending else { return try await postpone(id, by: 0.2) }
            progress.verdict.item = other.conversation.map { ["id": .text($0)] }
            progress.ending = .duplicate
        } else {
            try await classifier.admit(&progress, errors: reading.errors)
            // The previous run created the item, and ended before it could record that.
            if isResumed, progress.ending == .duplicate, progress.verdict.item?["source"]?.text == classifier.id {
                progress.ending = .created
            }
        }
        if progress.ending == nil {
            try await classifier.classify(&progress, with: actions, mayHold: !task.isReleased)
            let saved = try await services.database.query(
                """
                UPDATE captured_tasks SET fields = \(progress.fields.encodedText),
                    steps = \(progress.steps.jsonText())
                WHERE id = \(id) AND state = 'pending' RETURNING id
                """)
            guard !saved.isEmpty else { return }
            if progress.state == .created {
                progress.verdict = try await classifier.submit(progress.fields, isDryRun: false)
                if !progress.verdict.isNew, !isResumed { progress.ending = .duplicate }
            }
        }
        try await recordSender(of: progress, receivedAt: task.receivedAt)
        try await finish(id, progress, ignored: reading.ignored, division: classifier.point.division)
    }

    private func recordSender(of progress: Classifier.Progress, receivedAt time: Date) async throws {
        guard progress.state == .created, let id = progress.verdict.item?["id"]?.text,
            let contact = CustomerMatcher.contact(in: progress.fields)
        else { return }
        let identifiers = CustomerMatcher.identifiers(in: contact, country: try await services.country())
        try await InputsInFlight(services).didOpen(id, from: identifiers, receivedAt: time, in: services.database)
    }

    /// Returns a task of the division with this tag that has an item, is held from the same batch, or comes first.
    private func earlierTask(than task: PendingTask, _ point: CapturePoint) async throws -> EarlierTask? {
        let same: SQL = """
            SELECT state, conversation FROM captured_tasks
            WHERE tag = \(task.tag) AND worktype = \(point.worktype) AND division IS NOT DISTINCT FROM \(point.division)
            """
        return try await services.database.query(
            """
            (\(sql: same) AND state = 'created' AND id <> \(task.id) LIMIT 1)
            UNION ALL (
                \(sql: same) AND state = 'held' AND batch = \(task.batch) AND fields IS NOT NULL AND id < \(task.id)
                LIMIT 1)
            UNION ALL (\(sql: same) AND state = 'pending' AND id < \(task.id) LIMIT 1) ORDER BY state
            """
        ).first?.decode(EarlierTask.self)
    }

    private func finish(
        _ id: Int, _ progress: Classifier.Progress, ignored: [String] = [], division: String? = nil
    ) async throws {
        let state = progress.state
        let isOver = state == .created || state == .duplicate
        let item = isOver ? progress.verdict.item?["id"]?.text : nil
        // A look-up can have added identifiers.
        let contact = isOver ? nil : CustomerMatcher.contact(in: progress.fields)
        let customer = try await CustomerMatcher(services: services).customer(of: contact, division: division)
        let linked: SQL =
            "customer = coalesce(\(customer), customer), contact = coalesce(\(contact?.encodedText), contact)"
        let cleared: SQL = !isOver ? linked : item == nil ? TaskRetention.allData : TaskRetention.input
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                """
                UPDATE captured_tasks task SET \(sql: cleared), conversation = \(item),
                    is_degraded = \(progress.isDegraded),
                    state = CASE WHEN is_acknowledged AND \(state == .failed) THEN 'held' ELSE \(state.rawValue) END,
                    errors = \(progress.verdict.errors.jsonText()), ignored = \(ignored.jsonText())
                WHERE id = \(id) AND (state = 'pending' OR \(state == .created))
                RETURNING state, point, division, is_released, EXISTS (SELECT FROM captured_tasks held
                    WHERE \(sql: Self.isResent)) AS is_resent
                """)
            guard let task = try rows.first?.decode(FinishedTask.self) else { return }
            var isErased = false
            if let item {
                do { try await ErasedConversations.refuse(item, in: transaction) } catch is Problem { isErased = true }
            }
            let alert = HeldTaskAlert(point: task.point, services: services)
            let isAdmitted = item != nil || (state == .held && progress.isDegraded)
            if isAdmitted, task.isResent {
                try await discardHeld(replacedBy: id, alert, in: transaction)
            }
            if isErased { try await transaction.query("DELETE FROM captured_tasks WHERE id = \(id)") }
            if task.state == .held {
                try await alert.raise(division: task.division, in: transaction)
            } else if task.state == .created, progress.isDegraded, !task.isReleased {
                try await DegradedTaskAlert(point: task.point, services: services)
                    .count(division: task.division, in: transaction)
            }
        }
    }

    private func discardHeld(replacedBy id: Int, _ alert: HeldTaskAlert, in transaction: Transaction) async throws {
        let reason = try [CapturedTask.Mistake(detail: "A later task with this tag has replaced it.")].jsonText()
        try await alert.lock(in: transaction)
        try await transaction.query(
            """
            UPDATE captured_tasks held SET \(sql: TaskRetention.discarded), errors = \(reason)
            FROM captured_tasks task WHERE task.id = \(id) AND \(sql: Self.isResent)
            """)
        try await alert.resolveIfNoneHeld(in: transaction)
    }
}
