internal import Synchronization
internal import Primitives

/// Runs tasks on one of the node's loops, so that their calls to that loop's shards start at once, and so that a
/// connection's tasks stay on the thread that reads its socket.
///
/// The entry points of distributed methods are `nonisolated async`, as is the code that leads to
/// ``ClusterNode/submit``. A task that prefers this executor runs such code without changing threads. On the shard's
/// own executor, each piece of it would be a separate job (decision 0003).
public final class CallerExecutor: TaskExecutor, JobRunning {
    /// The number of calls that a task may make without suspending before it must yield to the loop's sockets.
    private static let callLimit = 256

    private let jobs: JobQueue
    /// The calls since the current job started; negative while no job runs. Written only on the loop.
    private let calls = Atomic<Int>(-1)

    public init(loop: any EntityLoop) { jobs = JobQueue(loop: loop) }

    public func enqueue(_ job: consuming ExecutorJob) { jobs.enqueue(UnownedJob(job), for: self) }

    func run(_ job: UnownedJob) {
        calls.store(0, ordering: .relaxed)
        job.runSynchronously(on: asUnownedTaskExecutor())
        calls.store(-1, ordering: .relaxed)
    }

    /// Counts a call that may complete without suspending. Call it only on the loop.
    /// - Returns: `complete`, or after too many calls a wrapper that delays the reply so that the loop can do other
    ///   work.
    func counted<Answer>(_ complete: @escaping @Sendable (Answer) -> Void) -> @Sendable (Answer) -> Void
    where Answer: Sendable {
        let count = calls.load(ordering: .relaxed)
        guard count >= 0 else { return complete }
        calls.store(count + 1, ordering: .relaxed)
        guard count >= Self.callLimit else { return complete }
        return { [jobs] answer in jobs.loop.schedule(after: JobQueue.yield) { complete(answer) } }
    }

    public func asUnownedTaskExecutor() -> UnownedTaskExecutor { UnownedTaskExecutor(ordinary: self) }
}
