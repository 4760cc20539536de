internal import Synchronization
internal import Primitives

/// Runs the jobs of a ``JobQueue`` in the way that its kind of executor requires.
protocol JobRunning: AnyObject, Sendable {
    func run(_ job: UnownedJob)
}

/// The jobs of one executor, on one of the node's loops.
///
/// A drain is bounded and yields by a short delay: a loop that only runs its own jobs would never poll its sockets.
final class JobQueue: Sendable {
    /// The number of jobs to run before yielding to the loop's sockets.
    private static let drainLimit = 256
    static let yield = TimeSpan.microseconds(20)

    private struct Jobs {
        var waiting: [UnownedJob] = []
        /// An empty array that retains its capacity, so that a batch allocates nothing.
        var spare: [UnownedJob] = []
        var isDraining = false
    }

    let loop: any EntityLoop
    private let jobs = Mutex(Jobs())

    init(loop: any EntityLoop) { self.loop = loop }

    func enqueue(_ job: UnownedJob, for runner: any JobRunning) {
        guard loop.isCurrent else { return loop.execute { runner.run(job) } }
        let starts = jobs.withLock { jobs in
            jobs.waiting.append(job)
            defer { jobs.isDraining = true }
            return !jobs.isDraining
        }
        if starts { loop.execute { self.drain(for: runner) } }
    }

    /// Runs the waiting jobs and those that they enqueue, up to the limit. The rest run after a short delay.
    private func drain(for runner: any JobRunning) {
        var done = 0
        var batch: [UnownedJob] = []
        jobs.withLock { jobs in swap(&batch, &jobs.spare) }
        while done < Self.drainLimit {
            let hasJobs = jobs.withLock { jobs in
                swap(&batch, &jobs.waiting)
                jobs.isDraining = !batch.isEmpty
                if batch.isEmpty { swap(&batch, &jobs.spare) }
                return jobs.isDraining
            }
            guard hasJobs else { return }
            for job in batch { runner.run(job) }
            done += batch.count
            batch.removeAll(keepingCapacity: true)
        }
        jobs.withLock { jobs in swap(&batch, &jobs.spare) }
        loop.schedule(after: Self.yield) { self.drain(for: runner) }
    }
}
