import Foundation
import Synchronization

/// The one source of time in the applications, including their SQL. Tests move it forward together with the nodes'
/// clocks.
package final class AppClock: Sendable {
    private let offset = Mutex<TimeInterval>(0)

    package init() {}

    package var now: Date { Date() + offsetSeconds }

    var offsetSeconds: TimeInterval { offset.withLock { $0 } }

    /// Has no effect if the clock is already further ahead.
    package func move(toOffset seconds: TimeInterval) { offset.withLock { $0 = max($0, seconds) } }
}
