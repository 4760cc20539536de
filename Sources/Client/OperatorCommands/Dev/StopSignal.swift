import Glibc
import Synchronization

/// Records SIGINT, SIGTERM and SIGHUP, so that the stack can stop in order.
enum StopSignal {
    private static let received = Atomic<Int>(0)

    static var isReceived: Bool { received.load(ordering: .relaxed) > 0 }
    /// Whether Ctrl-C followed the first signal. A second SIGTERM does not count: `timeout` sends two at once.
    static var isRepeated: Bool { received.load(ordering: .relaxed) > 1 }

    static func install() {
        // Initializes the counter now: that is not safe in a signal handler.
        received.store(0, ordering: .relaxed)
        let handler: @convention(c) (Int32) -> Void = { number in
            if number == SIGINT || !StopSignal.isReceived { StopSignal.received.add(1, ordering: .relaxed) }
        }
        signal(SIGINT, handler)
        signal(SIGTERM, handler)
        // Only the default disposition is null. Under nohup, SIGHUP stays ignored.
        if let inherited = signal(SIGHUP, handler) { signal(SIGHUP, inherited) }
        // An inherited SIG_IGN would discard the children's exit statuses.
        signal(SIGCHLD, SIG_DFL)
    }
}
