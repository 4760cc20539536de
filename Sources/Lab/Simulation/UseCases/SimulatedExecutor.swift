internal import Primitives

/// Runs Swift tasks as events of the simulated world, so that the seed decides their order.
final class SimulatedExecutor: TaskExecutor {
    private let world: SimulatedWorld

    init(world: SimulatedWorld) { self.world = world }

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        world.after(.zero) { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
