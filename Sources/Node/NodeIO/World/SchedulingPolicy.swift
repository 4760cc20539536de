import Foundation

/// How the kernel shares the processors among the threads of this process.
public enum SchedulingPolicy {
    /// `SCHED_BATCH` of <linux/sched.h>, which the Swift overlay lacks.
    private static let batch: Int32 = 3

    /// A thread that is woken waits for its turn instead of taking the processor from another one.
    ///
    /// A node is many threads that wake each other for a few microseconds of work. With this policy, each finds more
    /// work at once on busy processors; on idle ones nothing changes. Later threads inherit it. If the kernel refuses,
    /// the node keeps the default policy.
    public static func preferThroughput() {
        let threads = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/task")) ?? []
        for thread in threads.compactMap({ pid_t($0) }) {
            var parameters = sched_param()
            _ = sched_setscheduler(thread, batch, &parameters)
        }
    }
}
