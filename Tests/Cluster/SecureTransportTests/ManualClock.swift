import NIOCore
import Synchronization

/// A monotonic clock that moves only when a test advances it.
final class ManualClock: Sendable {
    private let time = Mutex(NIODeadline.uptimeNanoseconds(0))

    var now: NIODeadline { time.withLock { $0 } }

    func advance(by amount: TimeAmount) { time.withLock { $0 = $0 + amount } }
}
