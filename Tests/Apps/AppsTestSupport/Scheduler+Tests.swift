package import AppCore
import Logging

extension Scheduler {
    /// Returns a scheduler that logs no failures.
    package static func silent() -> Scheduler {
        Scheduler(failures: FailureLog(logger: Logger(label: "") { _ in SwiftLogNoOpLogHandler() }))
    }
}
