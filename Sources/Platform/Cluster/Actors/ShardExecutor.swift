internal import Synchronization

/// The executor of the ``Shard`` actor, on one of the node's loops.
final class ShardExecutor: SerialExecutor, JobRunning {
    /// For tasks that call what this shard keeps.
    let callers: CallerExecutor
    private let jobs: JobQueue
    /// How deep the loop is inside this shard's work; written on the loop only.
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

    /// Begins a piece of this shard's work that is not a job; false, and nothing begun, off the loop.
    func enters() -> Bool {
        guard loop.isCurrent else { return false }
        deepen(by: 1)
        return true
    }

    func leaves() { deepen(by: -1) }

    /// With one writer, no locked addition is needed.
    private func deepen(by step: Int) { entered.store(entered.load(ordering: .relaxed) + step, ordering: .relaxed) }

    func asUnownedSerialExecutor() -> UnownedSerialExecutor { UnownedSerialExecutor(ordinary: self) }

    /// Answers for the shard, not for its loop, which runs many shards.
    func isIsolatingCurrentContext() -> Bool? { loop.isCurrent && entered.load(ordering: .relaxed) > 0 }

    func checkIsolated() {
        precondition(isIsolatingCurrentContext() == true, "not on this shard's executor")
    }
}
