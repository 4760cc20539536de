import Foundation

/// A type of background work, with its guarantee and its handler.
package struct JobKind: Sendable {
    package enum Guarantee: Sendable {
        /// Retried with back-off, then dead-lettered. The handler must be safe to repeat.
        case atLeastOnce(attempts: Int)
        /// Never repeated. A run that fails or is interrupted leaves the job in the state `unknown`.
        case atMostOnce
    }

    package enum Outcome: Sendable, Equatable {
        case done
        /// Runs the job again after its kind's interval.
        case recur
        /// Runs the job again at this time; for timers whose deadline has moved.
        case again(at: Date)
    }

    /// The next state of a job whose run failed.
    package enum AfterFailure: Equatable {
        case retry(at: Date)
        case dead
        case unknown
    }

    private static let longestBackOff: TimeInterval = 3_600
    /// A recurring job that fails waits at most its interval, or this if that is shorter.
    private static let recurringBackOff: TimeInterval = 5

    let name: String
    let guarantee: Guarantee
    /// Gives a kind that waits for other systems this many concurrent runs of its own, so that it delays no other kind.
    let ownSlots: Int?
    /// A run is cancelled after this many seconds. A longer limit needs `ownSlots`.
    let timeLimit: TimeInterval
    /// Whether a person waits for these jobs. With `ownSlots`, they are not claimed in batches, and their lease is
    /// short, so that another instance takes over sooner.
    let isInteractive: Bool
    let run: @Sendable (Job) async throws -> Outcome
    /// The seconds between the runs of a recurring job.
    private(set) var interval: TimeInterval?
    /// Whether the ``JobDispatcher`` sees to it that a job with an empty key exists.
    private(set) var isStanding = false
    /// Whether its runs wait for outside input, as long polls do. ``Settling`` does not wait for them.
    package var listens = false

    package init(
        _ name: String, _ guarantee: Guarantee, ownSlots: Int? = nil, timeLimit: TimeInterval = JobQueue.lease / 2,
        isInteractive: Bool = false, run: @escaping @Sendable (Job) async throws -> Outcome
    ) {
        self.name = name
        self.guarantee = guarantee
        self.ownSlots = ownSlots
        self.run = run
        self.timeLimit = timeLimit
        self.isInteractive = isInteractive
    }

    /// A periodic duty that one instance does for all. A run returns ``Outcome/recur``, and is never given up.
    /// - Parameter isPerKey: whether a feature schedules one for each of its records. Otherwise the kind has one job,
    ///   with an empty key, which is scheduled again within ten minutes if it is missing.
    package init(
        _ name: String, every interval: TimeInterval, isPerKey: Bool = false, ownSlots: Int? = nil,
        timeLimit: TimeInterval = JobQueue.lease / 2, isInteractive: Bool = false,
        run: @escaping @Sendable (Job) async throws -> Outcome
    ) {
        self.init(
            name, .atLeastOnce(attempts: .max), ownSlots: ownSlots, timeLimit: timeLimit, isInteractive: isInteractive,
            run: run)
        self.interval = interval
        isStanding = !isPerKey
    }

    /// Returns the time of the next run, or nil if there is none.
    package func nextRun(after outcome: Outcome, endedAt end: Date) -> Date? {
        switch outcome {
        case .done: nil
        case .recur: interval.map { end + $0 }
        case .again(let time): time
        }
    }

    /// The pause doubles from 2 s up to an hour.
    /// - Parameter jitter: from 0 to 1; lengthens the pause by up to a quarter, so that retries spread out.
    package static func backOff(attempt: Int, jitter: Double) -> TimeInterval {
        min(longestBackOff, pow(2, Double(attempt))) * (1 + jitter / 4)
    }

    package func afterFailure(attempt: Int, now: Date, jitter: Double) -> AfterFailure {
        guard case .atLeastOnce(let attempts) = guarantee else { return .unknown }
        guard attempt < attempts else { return .dead }
        let limit = interval.map { max($0, Self.recurringBackOff) } ?? .infinity
        return .retry(at: now + min(limit, Self.backOff(attempt: attempt, jitter: jitter)))
    }

    /// Whether a claim may run. It may not if earlier runs were interrupted and have used up the attempts.
    func allows(attempt: Int) -> Bool {
        if case .atLeastOnce(let attempts) = guarantee { attempt <= attempts } else { attempt == 1 }
    }
}

/// A claimed job.
package struct Job: Sendable {
    /// The same in every attempt, so it can serve as an idempotency key.
    package let id: Int
    package let kind: String
    /// The thing that the job is about, such as a session or a file.
    package let key: String
    package let attempt: Int
    /// Rises when the job is scheduled again while it is pending.
    let revision: Int
    var lease: Date
    /// The trace in which the job was last scheduled.
    var traceId: String?
    /// Renewals whose outcome is unknown. The row may have any of them in place of `lease`.
    var unconfirmedLeases: [Date] = []
}
