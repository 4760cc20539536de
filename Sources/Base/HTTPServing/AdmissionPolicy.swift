/// Decides which requests start, wait or are refused.
///
/// The only measure of load is the number of requests in progress, so a slow server with few requests refuses none.
/// New work starts below the capacity, and background requests below half of it.
package struct AdmissionPolicy: Sendable {
    package enum Decision: Equatable, Sendable {
        case start, refuse
        /// The request's number will be returned once, by ``finish()`` or by ``expire(at:)``.
        case wait(UInt64)
    }

    package struct Lane: Sendable {
        /// The oldest first.
        fileprivate var waiters: [(number: UInt64, until: ContinuousClock.Instant)] = []
        /// When a request last waited in vain.
        fileprivate var lastExpiry: ContinuousClock.Instant?
        package fileprivate(set) var refused = 0
        package fileprivate(set) var lastRefusal: ContinuousClock.Instant?

        package var waiting: Int { waiters.count }

        fileprivate mutating func enqueue(_ number: UInt64, at now: ContinuousClock.Instant) -> Decision {
            // Where a request has just waited in vain, the next ones are spared the wait.
            let isStalled = lastExpiry.map { now < $0 + longestWait } ?? false
            guard !isStalled, waiting < waitingLimit else {
                refused += 1
                lastRefusal = now
                return .refuse
            }
            waiters.append((number, now + longestWait))
            return .wait(number)
        }

        fileprivate mutating func expire(at now: ContinuousClock.Instant) -> [UInt64] {
            let overdue = waiters.prefix { $0.until <= now }.map(\.number)
            guard !overdue.isEmpty else { return [] }
            waiters.removeFirst(overdue.count)
            refused += overdue.count
            (lastExpiry, lastRefusal) = (now, now)
            return overdue
        }
    }

    package static let longestWait = Duration.seconds(2)
    /// The most waiting requests of one class.
    package static let waitingLimit = 1_024

    package private(set) var inProgress = 0
    package private(set) var newWork = Lane()
    package private(set) var background = Lane()
    private let capacity: Int
    private var lastNumber: UInt64 = 0

    /// - Parameter capacity: 0 admits everything.
    package init(capacity: Int) { self.capacity = capacity }

    package mutating func admit(_ kind: RequestClass, at now: ContinuousClock.Instant) -> Decision {
        if start(kind) { return .start }
        lastNumber += 1
        return kind == .newWork ? newWork.enqueue(lastNumber, at: now) : background.enqueue(lastNumber, at: now)
    }

    /// Ends a request that has started. Returns the waiting request that starts in its place, if any.
    package mutating func finish() -> UInt64? {
        inProgress -= 1
        if newWork.waiting > 0, start(.newWork) { return newWork.waiters.removeFirst().number }
        if background.waiting > 0, start(.background) { return background.waiters.removeFirst().number }
        return nil
    }

    /// Refuses the requests that have waited for ``longestWait``, and returns them.
    package mutating func expire(at now: ContinuousClock.Instant) -> [UInt64] {
        newWork.expire(at: now) + background.expire(at: now)
    }

    private mutating func start(_ kind: RequestClass) -> Bool {
        let load = kind == .background ? inProgress * 2 : inProgress
        guard kind == .ongoing || capacity == 0 || load < capacity else { return false }
        inProgress += 1
        return true
    }
}
