import NIOCore
import Synchronization

/// When bytes were last received: either on a peer's control link, on behalf of all its links, or on one link.
final class PeerPulse: Sendable {
    private let now: @Sendable () -> NIODeadline
    private let last: Mutex<NIODeadline>

    init(now: @escaping @Sendable () -> NIODeadline) {
        self.now = now
        last = Mutex(now())
    }

    /// Bytes came, or a link came up.
    func beat() { last.withLock { $0 = now() } }

    var silence: TimeAmount { last.withLock { now() - $0 } }
}
