import Database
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
    /// A run is cancelled well before its lease ends.
    private static let leaseMargin = JobQueue.lease / 2
    /// The seconds of an interactive job's lease, and between its renewals.
    private static let shortLease = 10.0
    private static let renewalInterval = 2.0

    private let queue: JobQueue
    private let kinds: [String: JobKind]
    private let slots: Int
    private let failures: FailureLog
    private let running = Atomic(0)
    private let wakeUps = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    package init(queue: JobQueue, kinds: [JobKind], slots: Int = sharedSlots, failures: FailureLog) {
        self.slots = slots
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
    static func run(_ workers: [JobWorker], _ services: Services) async {
        await withDiscardingTaskGroup { group in
            for worker in workers { group.addTask { await worker.run(wokenBy: services.hub) } }
            repeat {
                do {
                    let due = try await services.jobs.dueKinds()
                    for worker in workers where worker.kinds.keys.contains(where: due.contains) {
                        worker.wakeUps.continuation.yield()
                    }
                } catch {
                    services.failures.report("jobs cannot be claimed", error)
                }
            } while (try? await Task.sleep(for: pollInterval)) != nil
        }
    }

    private func run(wokenBy hub: Hub) async {
        let (wakeUps, wake) = wakeUps
        let subscriptions = kinds.values.filter(\.isInteractive).map { kind in
            hub.subscribe(to: JobKind.dueSignal(kind.name).topic) { _ in wake.yield() }
        }
        defer { withExtendedLifetime(subscriptions) {} }
        let lease = kinds.values.map { $0.isInteractive ? Self.shortLease : $0.timeLimit + Self.leaseMargin }.max() ?? 0
        await withDiscardingTaskGroup { group in

            for await _ in wakeUps where !Task.isCancelled {
                let free = slots - running.load(ordering: .relaxed)
                var jobs: [Job] = []
                do {
                    if free > 0 { jobs = try await queue.claim(kinds: Array(kinds.keys), limit: free, lease: lease) }
                } catch {
                    failures.report("jobs cannot be claimed", error)
                }
                for job in jobs {
                    running.add(1, ordering: .relaxed)
                    group.addTask {
                        await self.perform(job)
                        self.running.subtract(1, ordering: .relaxed)
                        if self.kinds[job.kind]?.isInteractive == true { wake.yield() }
                    }
                }
                if jobs.count == free, (try? await Task.sleep(for: Self.busyInterval)) != nil { wake.yield() }
            }
        }
    }

    /// Runs a claimed job and records its outcome. If that cannot be recorded, the lease lapses and the guarantee
    /// applies.
    package func perform(_ job: Job) async {
        guard let kind = kinds[job.kind] else { return }
        let renewal = kind.isInteractive ? Task { await renewLease(of: job) } : nil
        func held() async -> Job {
            renewal?.cancel()
            return await renewal?.value ?? job
        }
        do {
            guard kind.allows(attempt: job.attempt) else {
                throw Unfinished(description: "the last run was interrupted")
            }
            let outcome = try await withTimeLimit(.seconds(kind.timeLimit)) { try await kind.run(job) }
            guard let outcome else { throw Unfinished(description: "the run timed out") }
            try? await queue.finish(held(), outcome)
        } catch {
            let next = kind.afterFailure(attempt: job.attempt, now: queue.clock.now, jitter: .random(in: 0...1))
            // A run that a shutdown interrupts is no failure if it will be repeated.
            if !Task.isCancelled || next == .dead || next == .unknown {
                failures.report("job \(job.kind) failed", error, ["id": "\(job.id)", "next": "\(next)"])
            }
            try? await queue.fail(held(), next, error: "\(error)")
        }
    }

    /// Runs until it is cancelled, and returns the job with its last lease.
    private func renewLease(of claimed: Job) async -> Job {
        var job = claimed
        while (try? await Task.sleep(for: .seconds(Self.renewalInterval))) != nil {
            job = (try? await queue.extend(job, by: Self.shortLease)) ?? job
        }
        return job
    }
}
