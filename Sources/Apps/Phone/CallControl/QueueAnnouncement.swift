/// The sentences about a caller's place in a queue.
package enum QueueAnnouncement {
    package static func position(_ position: Int) -> String {
        position == 1 ? "You are next in the queue." : "You are number \(position) in the queue."
    }

    /// Longer waits are rounded up more coarsely, because the estimate is no more exact than that.
    package static func wait(seconds: Double) -> String {
        guard seconds >= 60 else { return "The expected wait is less than a minute." }
        guard seconds <= 3_600 else { return "The expected wait is more than an hour." }
        let step: Double = seconds > 600 ? 5 : 1
        let minutes = Int((seconds / 60 / step).rounded(.up) * step)
        return "The expected wait is about \(minutes == 1 ? "one minute" : "\(minutes) minutes")."
    }
}
