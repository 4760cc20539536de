import AppCore

/// A figure of a queue that a threshold can watch.
enum QueueMetric: String, Choice {
    case waiting, longestWaitSeconds, serviceLevelPercent, abandonPercent, agentsOnQueue

    var isBetterWhenHigh: Bool { self == .serviceLevelPercent || self == .agentsOnQueue }
    var isPercentage: Bool { self == .serviceLevelPercent || self == .abandonPercent }

    var title: String {
        switch self {
        case .waiting: "number waiting"
        case .longestWaitSeconds: "longest wait"
        case .serviceLevelPercent: "service level"
        case .abandonPercent: "abandon rate"
        case .agentsOnQueue: "number of agents on queue"
        }
    }

    /// Returns the whole number that the wallboard shows, so that a colour never contradicts its figure.
    func value(of queue: LiveQueue) -> Int? {
        switch self {
        case .waiting: queue.waiting
        case .longestWaitSeconds: Int(queue.longestWaitSeconds)
        case .serviceLevelPercent: queue.statistics.serviceLevel.map { Int(($0 * 100).rounded()) }
        case .abandonPercent: queue.statistics.abandonRate.map { Int(($0 * 100).rounded()) }
        case .agentsOnQueue: queue.agentsOnQueue
        }
    }

    func isWorse(_ value: Int, than limit: Int) -> Bool { isBetterWhenHigh ? value < limit : value > limit }

    func format(_ value: Int) -> String {
        guard self == .longestWaitSeconds else { return isPercentage ? "\(value)%" : "\(value)" }
        let parts: [(Int, String)] = [(value / 3_600, "h"), (value / 60 % 60, "min"), (value % 60, "s")]
        return value == 0 ? "0 s" : parts.filter { $0.0 > 0 }.map { "\($0) \($1)" }.joined(separator: " ")
    }
}
