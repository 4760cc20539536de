import Dispatch
import HTTPAPI
import Synchronization
import Testing

@Suite struct ReplayTurnsTests {
    /// A caller's executor that can tell whether code runs on it.
    private final class Loop: TaskExecutor {
        private let queue = DispatchQueue(label: "loop")
        private let key = DispatchSpecificKey<Bool>()
        let steps = Mutex((running: 0, most: 0))

        init() { queue.setSpecific(key: key, value: true) }

        var isCurrent: Bool { DispatchQueue.getSpecific(key: key) == true }

        func enqueue(_ job: consuming ExecutorJob) {
            let job = UnownedJob(job)
            queue.async { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
        }
    }

    @Test func `replays run a few steps at a time, and none on the loop of their streams`() async {
        let (turns, loop) = (ReplayTurns(), Loop())
        await withTaskGroup(of: Bool.self) { group in
            for _ in 0..<100 {
                group.addTask(executorPreference: loop) {
                    #expect(loop.isCurrent)
                    return await turns.run {
                        loop.steps.withLock { $0 = ($0.running + 1, max($0.most, $0.running + 1)) }
                        try? await Task.sleep(for: .milliseconds(2))
                        loop.steps.withLock { $0.running -= 1 }
                        return loop.isCurrent
                    }
                }
            }
            for await ranOnLoop in group { #expect(!ranOnLoop) }
        }
        #expect(loop.steps.withLock { $0.most } <= ReplayTurns.limit)
    }
}
