package import Primitives

/// Estimates how far a node's clock is from the other nodes' clocks, from the times in their beats (decision 0010).
///
/// Network delay makes a sender's clock appear behind, never ahead, so the largest sample in a window is the most
/// accurate. A clock that was set back is detected once the window has passed.
package struct ClockWatch {
    /// A node whose clock is further than this from the median gives up its leaderships.
    static let limit = TimeSpan.milliseconds(500)
    /// The node may lead again below this distance. The hysteresis prevents flapping at the limit.
    static let returnLimit = TimeSpan.milliseconds(400)
    /// A sample counts for one to two windows.
    static let window = TimeSpan.seconds(5)

    private struct Samples {
        var newest: TimeSpan
        var before: TimeSpan?
        var began: Instant
    }

    private var peers: [NodeID: Samples] = [:]
    package private(set) var isOff = false
    /// How far the median of all clocks was ahead of this one at the last check.
    private(set) var distance = TimeSpan.zero

    package init() {}

    /// Records the time in a peer's message.
    package mutating func record(_ clock: Instant, of peer: NodeID, at now: Instant) {
        let sample = clock - now
        guard var samples = peers[peer], now - samples.began < Self.window + Self.window else {
            peers[peer] = Samples(newest: sample, before: nil, began: now)
            return
        }
        if now - samples.began >= Self.window {
            samples = Samples(newest: sample, before: samples.newest, began: now)
        } else {
            samples.newest = max(samples.newest, sample)
        }
        peers[peer] = samples
    }

    /// Checks this node's clock against the median.
    /// - Parameter nodes: the size of the cluster. Without samples from at least two peers that form a majority with
    ///   this node, the previous result stays.
    package mutating func judge(nodes: Int, at now: Instant) {
        let known = peers.values.filter { now - $0.began < Self.window + Self.window }
        guard known.count >= 2, 2 * (known.count + 1) > nodes else { return }
        distance = Self.median(known.map { max($0.newest, $0.before ?? $0.newest) } + [.zero])
        isOff = distance.microseconds.magnitude > (isOff ? Self.returnLimit : Self.limit).microseconds.magnitude
    }

    /// For an even count, takes the middle value that is closer to this node's clock, so that a single peer cannot
    /// declare it wrong.
    private static func median(_ values: [TimeSpan]) -> TimeSpan {
        let sorted = values.sorted()
        let upper = sorted[sorted.count / 2]
        guard sorted.count % 2 == 0 else { return upper }
        let lower = sorted[sorted.count / 2 - 1]
        return lower.microseconds.magnitude < upper.microseconds.magnitude ? lower : upper
    }
}
