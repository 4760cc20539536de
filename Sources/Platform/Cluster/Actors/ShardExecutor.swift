internal import Synchronization

/// The executor of the ``Shard`` actor, on one of the node's loops.
final class ShardExecutor: SerialExecutor, JobRunning {
    /// The executor for tasks that call this shard's entities.
    let callers: CallerExecutor
    private let jobs: JobQueue
    /// The nesting depth of this shard's work on the loop. Written only on the loop.
    private let entered = Atomic<Int>(0)

    let loop: any EntityLoop

    init(loop: any EntityLoop) {
        self.loop = loop
        jobs = JobQueue(loop: loop)
        callers = CallerExecutor(loop: loop)
    }

    func enqueue(_ job: consuming ExecutorJob) { jobs.enqueue(UnownedJob(job), for: self) }

    func run(_ job: UnownedJob) {
        deepen(by: 1)
        job.runSynchronously(on: asUnownedSerialExecutor())
        deepen(by: -1)
    }

    /// Enters the shard's isolation outside a job. Off the loop, it does nothing and returns false.
    func enters() -> Bool {
        guard loop.isCurrent else { return false }
        deepen(by: 1)
        return true
    }

    func leaves() { deepen(by: -1) }

    /// There is only one writer, so the addition need not be atomic.
    private func deepen(by step: Int) { entered.store(entered.load(ordering: .relaxed) + step, ordering: .relaxed) }

    func asUnownedSerialExecutor() -> UnownedSerialExecutor { UnownedSerialExecutor(ordinary: self) }

    /// Checks for this shard, not just for its loop, which runs many shards.
    func isIsolatingCurrentContext() -> Bool? { loop.isCurrent && entered.load(ordering: .relaxed) > 0 }

    func checkIsolated() {
        precondition(isIsolatingCurrentContext() == true, "not on this shard's executor")
    }
}
