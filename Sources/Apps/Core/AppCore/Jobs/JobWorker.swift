import Database
import Foundation
import Synchronization

/// Claims and runs the due jobs of some kinds, when the ``JobDispatcher`` wakes it.
package final class JobWorker: Sendable {
    private struct Unfinished: Error, CustomStringConvertible {
        let description: String
    }

    private static let sharedSlots = 16
    /// The survey wakes a worker that has due jobs, so it needs no rounds of its own.
    private static let idleInterval = Duration.seconds(3_600)
    /// Under load, the jobs of this time share one claim.
    private static let batchSpacing = Duration.milliseconds(500)
    /// The same for interactive jobs, and while more jobs are due than slots are free.
    private static let busySpacing = Duration.milliseconds(20)
    /// The seconds of an interactive job's lease.
    private static let shortLease = 10.0
    /// A lease is renewed once this share of it has passed, and checked for that at this interval.
    private static let renewalShare = 0.15
    private static let renewalInterval = Duration.seconds(2)

    let kinds: [String: JobKind]
    let loop: Loop
    private let queue: JobQueue
    private let slots: Int
    private let isInteractive: Bool
    private let scheduler: Scheduler
    private let running = Mutex<Set<Int>>([])
    /// Whether the last round may have left due jobs for lack of slots.
    private let isSaturated = Atomic(false)

    /// - Parameter kinds: one with its own slots, or any that share theirs.
    package init(queue: JobQueue, kinds: [JobKind], scheduler: Scheduler) {
        self.queue = queue
        self.kinds = Dictionary(uniqueKeysWithValues: kinds.map { ($0.name, $0) })
        self.scheduler = scheduler
        slots = kinds[0].ownSlots ?? Self.sharedSlots
        isInteractive = kinds.allSatisfy(\.isInteractive)
        loop = scheduler.loop(
            "job worker", every: Self.idleInterval, spacing: isInteractive ? Self.busySpacing : Self.batchSpacing,
            waitsFirst: true)
    }

    var hasFreeSlot: Bool { running.withLock { $0.count < slots } }

    private var lease: TimeInterval { isInteractive ? Self.shortLease : JobQueue.lease }
    private var failures: FailureLog { scheduler.failures }

    /// Runs jobs until the task is cancelled.
    func run(_ clocks: NodeClocks, didRun: @escaping @Sendable () -> Void) async {
        await withDiscardingTaskGroup { group in
            while await loop.next() {
                for job in await claim(clocks) {
                    running.withLock { _ = $0.insert(job.id) }
                    group.addTask {
                        await Trace(id: job.traceId).run { await self.perform(job) }
                        self.release(job)
                        didRun()
                    }
                }
            }
        }
    }

    private func claim(_ clocks: NodeClocks) async -> [Job] {
        guard clocks.allowsJobs else {
            loop.retry(after: Self.batchSpacing)
            return []
        }
        // Set first, so that a slot that becomes free during the claim causes another round.
        isSaturated.store(true, ordering: .sequentiallyConsistent)
        let current = running.withLock { $0 }
        let free = slots - current.count
        guard free > 0 else { return [] }
        do {
            let jobs = try await queue.claim(kinds: Array(kinds.keys), limit: free, lease: lease, running: current)
            isSaturated.store(jobs.count == free, ordering: .sequentiallyConsistent)
            return jobs
        } catch {
            if !Task.isCancelled { failures.report("jobs cannot be claimed", error) }
            return []
        }
    }

    private func release(_ job: Job) {
        running.withLock { _ = $0.remove(job.id) }
        if isInteractive {
            loop.wake()
        } else if isSaturated.load(ordering: .sequentiallyConsistent) {
            loop.hurry(after: Self.busySpacing)
        }
    }

    /// Runs a claimed job and records its outcome. If that cannot be recorded, the lease lapses and the guarantee
    /// applies.
    package func perform(_ claimed: Job) async {
        guard let kind = kinds[claimed.kind] else { return }
        var renewed = claimed
        // The claim may have waited for a standby, or this process may have been frozen since.
        if needsRenewal(claimed), (try? await queue.extend(&renewed, by: lease)) != true { return }
        let job = renewed
        let startTime = queue.clock.now
        let start = ContinuousClock.now
        let run = Task {
            guard kind.allows(attempt: job.attempt) else {
                throw Unfinished(description: "the last run was interrupted")
            }
            let outcome = try await withTimeLimit(.seconds(kind.timeLimit)) { try await kind.run(job) }
            guard let outcome else { throw Unfinished(description: "the run timed out") }
            return outcome
        }
        let renewal = Task { await renewLease(of: job) { run.cancel() } }
        let result = await withTaskCancellationHandler(operation: { await run.result }, onCancel: { run.cancel() })
        renewal.cancel()
        let held = await renewal.value
        switch result {
        case .success(let outcome):
            // A jump of the clock during the run must not postpone the next one.
            let next = kind.nextRun(after: outcome, endedAt: startTime + start.duration(to: .now) / .seconds(1))
            try? await queue.database.retrying { try await queue.finish(held, next: next) }
        case .failure(let error):
            let next = kind.afterFailure(attempt: job.attempt, now: queue.clock.now, jitter: .random(in: 0...1))
            // A run that a shutdown or takeover interrupts is no failure if it will be repeated.
            if !run.isCancelled || next == .dead || next == .unknown {
                failures.report("job \(job.kind) failed", error, ["id": "\(job.id)", "next": "\(next)"])
            }
            try? await queue.database.retrying { try await queue.fail(held, next, error: "\(error)") }
        }
    }

    private func needsRenewal(_ job: Job) -> Bool { job.lease < queue.clock.now + lease * (1 - Self.renewalShare) }

    /// Runs until it is cancelled or the job is gone, and returns the job with its last lease.
    private func renewLease(of claimed: Job, onTakeover: () -> Void) async -> Job {
        var job = claimed
        let checks = scheduler.loop("job lease", every: Self.renewalInterval, waitsFirst: true)
        while await checks.next() {
            guard needsRenewal(job), queue.database.isResponding else { continue }
            guard (try? await queue.extend(&job, by: lease)) == false else { continue }
            // A job that vanishes during its lease was deleted, and its run continues.
            if job.lease <= queue.clock.now { onTakeover() }
            break
        }
        return job
    }
}
