import Database
import Foundation
import Logging
import Synchronization

/// Claims and runs the due jobs of the kinds that this instance knows.
package final class JobWorker: Sendable {
    private struct Unfinished: Error, CustomStringConvertible {
        let description: String
    }

    package static let sharedSlots = 16
    private static let pollInterval = Duration.milliseconds(500)
    /// The pause while all slots are taken or more jobs are due.
    private static let busyInterval = Duration.milliseconds(20)
    /// The seconds of an interactive job's lease.
    private static let shortLease = 10.0
    /// A lease is renewed once this share of it has passed, and checked for that at this interval.
    private static let renewalShare = 0.15
    private static let renewalInterval = Duration.seconds(2)

    private let queue: JobQueue
    private let kinds: [String: JobKind]
    private let slots: Int
    private let lease: TimeInterval
    private let failures: FailureLog
    private let running = Mutex<Set<Int>>([])
    private let wakeUps = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    package init(queue: JobQueue, kinds: [JobKind], slots: Int = sharedSlots, failures: FailureLog) {
        self.slots = slots
        lease = kinds.allSatisfy(\.isInteractive) ? Self.shortLease : JobQueue.lease
        self.queue = queue
        self.kinds = Dictionary(uniqueKeysWithValues: kinds.map { ($0.name, $0) })
        self.failures = failures
    }

    /// Returns one worker for each kind that has its own slots, and one for all others.
    static func workers(for kinds: [JobKind], _ services: Services) -> [JobWorker] {
        Dictionary(grouping: kinds) { $0.ownSlots == nil ? "" : $0.name }.values.map {
            JobWorker(
                queue: services.jobs, kinds: $0, slots: $0[0].ownSlots ?? sharedSlots, failures: services.failures)
        }
    }

    /// Runs the workers. One query finds the due kinds for all of them, so that an idle instance costs little.
    static func run(_ workers: [JobWorker], _ clocks: NodeClocks, _ services: Services) async {
        await withDiscardingTaskGroup { group in
            for worker in workers { group.addTask { await worker.run(wokenBy: services.hub, clocks) } }
            repeat {
                do {
                    let due = try await services.jobs.dueKinds()
                    for worker in workers where worker.kinds.keys.contains(where: due.contains) {
                        worker.wakeUps.continuation.yield()
                    }
                } catch {
                    services.failures.report("jobs cannot be claimed", error)
                }
            } while await SharedTicks.sleep(upTo: pollInterval)
        }
    }

    private func run(wokenBy hub: Hub, _ clocks: NodeClocks) async {
        let (wakeUps, wake) = wakeUps
        let subscriptions = kinds.values.filter(\.isInteractive).map { kind in
            hub.subscribe(to: JobKind.dueSignal(kind.name).topic) { _ in wake.yield() }
        }
        defer { withExtendedLifetime(subscriptions) {} }
        await withDiscardingTaskGroup { group in
            for await _ in wakeUps where !Task.isCancelled {
                let current = running.withLock { $0 }
                let free = slots - current.count
                var jobs: [Job] = []
                do {
                    if free > 0, clocks.allowsJobs {
                        jobs = try await queue.claim(
                            kinds: Array(kinds.keys), limit: free, lease: lease, running: current)
                    }
                } catch {
                    failures.report("jobs cannot be claimed", error)
                }
                for job in jobs {
                    running.withLock { _ = $0.insert(job.id) }
                    group.addTask {
                        await Trace(id: job.traceId).run { await self.perform(job) }
                        self.running.withLock { _ = $0.remove(job.id) }
                        if self.kinds[job.kind]?.isInteractive == true { wake.yield() }
                    }
                }
                if jobs.count == free, (try? await Task.sleep(for: Self.busyInterval)) != nil { wake.yield() }
            }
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
        case .success(let outcome): try? await queue.database.retrying { try await queue.finish(held, outcome) }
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
        while (try? await Task.sleep(for: Self.renewalInterval)) != nil {
            guard needsRenewal(job), queue.database.isResponding else { continue }
            guard (try? await queue.extend(&job, by: lease)) == false else { continue }
            // A job that vanishes during its lease was deleted, and its run continues.
            if job.lease <= queue.clock.now { onTakeover() }
            break
        }
        return job
    }
}
