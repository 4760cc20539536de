public import Primitives

/// The tickets of a queue, counted by state. Scheduled callbacks are left out.
public struct TicketCensus: Sendable, Equatable {
    /// Includes the tickets that are held for an agent and do not ring yet.
    public private(set) var waiting = 0
    public private(set) var alerting = 0
    public private(set) var connected = 0

    mutating func add(_ step: Int, in state: QueuedTicket.State) {
        switch state {
        case .waiting, .held: waiting += step
        case .alerting: alerting += step
        case .connected: connected += step
        case .scheduled: break
        }
    }
}

extension QueueState {
    /// Returns when the longest wait began, or `now` if no ticket waits. It scans the line's keys and reads few
    /// tickets.
    public func oldestWaitingSince(at now: Instant) -> Instant {
        var oldest = now
        for queued in offered(endingBy: now + Self.answerTime) {
            if case .held = queued.state { oldest = min(oldest, queued.waitingSince) }
        }
        line.all.forEach { key, ticket in
            // Only a negative age offset makes the key's time later than the start of the wait.
            guard key.since < oldest || tickets.setBackCount > 0, let queued = tickets[ticket] else { return true }
            oldest = min(oldest, queued.waitingSince)
            return true
        }
        return oldest
    }
}
