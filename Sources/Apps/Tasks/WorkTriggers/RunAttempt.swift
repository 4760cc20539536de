import AppCore
import DataActions
import Database
import Flows
import Foundation
import JSONDocuments
import TandemSDK
import Webhooks

/// One attempt of a run. Errors of the database and the cluster are thrown, and do not count as an attempt.
struct RunAttempt {
    struct Result {
        let state: TriggerRun.State
        let detail: String
        var retryAt: Date?
    }

    /// The most flows in a row, each started by a change that the one before made.
    private static let depthLimit = 5
    /// The most runs of one trigger on one item in an hour. This stops a loop that passes through another system.
    private static let hourlyLimit = 100

    let run: PendingRun
    let variables: JSONValue
    let triggers: TriggerLibrary
    let services: Services
    /// A flow starts no further request after this.
    let end: ContinuousClock.Instant

    /// Returns nil if a flow has more to do.
    func perform() async throws -> Result? {
        guard variables["item"]?["id"] != nil else { return Result(state: .dead, detail: "The task is gone.") }
        guard let trigger = try await triggers.trigger(run.trigger) else {
            return Result(state: .dead, detail: "The trigger or completion call no longer exists.")
        }
        guard trigger.division == nil || trigger.division == run.event.division else {
            return Result(state: .skipped, detail: "The trigger has moved to another division.")
        }
        do {
            try refuse(lost: trigger.lostAttributes(inConditionWith: variables))
            guard try trigger.isMet(by: variables) else {
                return Result(state: .skipped, detail: "The condition is false.")
            }
            try refuse(lost: trigger.lostAttributes(inActionWith: variables))
            try await refuseLoop(trigger)
            if let url = trigger.url { return try await call(url, trigger) }
            let progress = try await services.database.query(
                "SELECT sealed FROM trigger_progress WHERE run = \(run.id)")
            guard let row = progress.first, try await !isReplayed() else {
                throw RunFailure(
                    "The database lost writes or was restored from a backup. The run may have been performed.")
            }
            if let action = trigger.dataAction { return try await perform(action, trigger) }
            return try await advanceFlow(of: trigger, from: row.optional("sealed"))
        } catch let failure as RunFailure {
            guard failure.isTemporary else { return Result(state: .dead, detail: failure.description) }
            return result(of: DeliveryAttempt(time: services.now, milliseconds: 0, error: failure.description), trigger)
        }
    }

    /// Records that a request which must not be repeated is about to be sent. Returns false if it may have been sent.
    func claimRequest() async throws -> Bool {
        try await !services.database.query(
            "UPDATE trigger_progress SET is_attempted = true WHERE run = \(run.id) AND NOT is_attempted RETURNING run"
        ).isEmpty
    }

    /// Leaves it to an administrator whether a later value will do. A redelivery is that decision.
    private func refuse(lost attributes: [String]) throws(RunFailure) {
        guard !attributes.isEmpty, run.redeliveries == 0 else { return }
        throw RunFailure(
            "The value of \(attributes.joined(separator: ", ")) at the event is no longer known. Redeliver the run to "
                + "use the later value, or discard it.")
    }

    /// Whether the event precedes a rollback, which makes the consumer read it again.
    private func isReplayed() async throws -> Bool {
        guard run.redeliveries == 0, let time = run.event.data["time"] else { return false }
        return try await DatabaseRollbacks(services).hasOccurred(after: TandemJSON.decode(from: time.encoded))
    }

    private func refuseLoop(_ trigger: Trigger) async throws {
        guard run.attempts == 0, run.redeliveries == 0, !run.event.isTerminal else { return }
        if trigger.flow != nil, run.event.cause?.depth ?? 0 >= Self.depthLimit {
            throw RunFailure("Stopped as a loop: \(Self.depthLimit) flows in a row have changed the item.")
        }
        let excess = try await services.database.query(
            """
            SELECT FROM trigger_runs WHERE item = \(run.event.item) AND trigger = \(run.trigger) AND state = 'succeeded'
                AND redeliveries = 0 AND queued_at > \(run.queuedAt - 3_600) OFFSET \(Self.hourlyLimit - 1) LIMIT 1
            """)
        guard excess.isEmpty else {
            throw RunFailure("Stopped as a loop: the trigger ran \(Self.hourlyLimit) times on the item within an hour.")
        }
    }

    private func call(_ url: String, _ trigger: Trigger) async throws -> Result {
        let response = try await triggers.endpoint(url, secret: trigger.secret, of: run)
            .send(trigger.body(variables, services), messageID: run.key, headers: ["Idempotency-Key": run.key])
        return result(of: response.attempt, trigger)
    }

    private func perform(_ action: String, _ trigger: Trigger) async throws -> Result {
        let inputs = try trigger.inputValues(variables)
        let isSafe = try await triggers.actions.contract(of: action, from: trigger.division)?.isSafeToRepeat ?? true
        if !isSafe, try await !claimRequest() { throw RunFailure(DetachedRun.interrupted) }
        guard
            case .failure(let failure) = try await triggers.actions.run(action, from: trigger.division, inputs: inputs)
        else { return Result(state: .succeeded, detail: "The data action succeeded.") }
        if failure.mayHaveRun, !isSafe {
            throw RunFailure("\(failure.message) The data action may have run, and is not safe to repeat.")
        }
        throw RunFailure(failure.message, isTemporary: ![.missing, .invalidInput, .contract].contains(failure.kind))
    }

    private func result(of attempt: DeliveryAttempt, _ trigger: Trigger) -> Result {
        let deadline = run.queuedAt + TimeInterval(trigger.retryHours * 3_600)
        return switch attempt.outcome(number: run.attempts + 1, deadline: deadline, jitter: .random(in: 0...1)) {
        case .delivered: Result(state: .succeeded, detail: attempt.summary)
        case .retry(let time): Result(state: .pending, detail: attempt.summary, retryAt: time)
        case .dead: Result(state: .dead, detail: attempt.summary)
        }
    }
}
