/// The executor of every ``EntityActor``: runs each job at once, on the thread that enqueues it.
///
/// It has no queue and no lock, so jobs from different threads run concurrently. That is safe only for actors without
/// mutable state. A task that leaves the actor is enqueued on its own task executor again, which costs two jobs for
/// each call. The default actor executor costs four (decision 0003).
final class InlineExecutor: SerialExecutor {
    private let callers: (any TaskExecutor)?

    /// - Parameter callers: the task executor on which all callers run, if there is only one. Jobs then run as part of
    ///   it, and a call enqueues nothing. The stack grows until the task suspends, so calls must not complete at once.
    init(callers: (any TaskExecutor)?) { self.callers = callers }

    func enqueue(_ job: consuming ExecutorJob) {
        if let callers {
            job.runSynchronously(on: callers.asUnownedTaskExecutor())
        } else {
            job.runSynchronously(on: asUnownedSerialExecutor())
        }
    }

    func asUnownedSerialExecutor() -> UnownedSerialExecutor { UnownedSerialExecutor(ordinary: self) }

    /// Accepts every context, because the actors have no state to protect.
    func isIsolatingCurrentContext() -> Bool? { true }

    func checkIsolated() {}
}
