import Dispatch
import Glibc
public import NodeLog
import Primitives
import Synchronization

/// The thread that owns the log. It writes everything that arrived during the last sync as one batch, syncs, and runs
/// the completions.
///
/// Nothing blocks an event loop or Swift's pool. A fatal log error calls `die` and ends the thread; the completions of
/// items that were not durable then never run.
public final class LogThread: Sendable {
    public struct Settings: Sendable, Equatable {
        /// The approximate size of one batch. In measurements, a 256 KiB sync took 0.2 to 0.5 ms, and one of 1 MiB up
        /// to 4 ms.
        public var batchBytes: Int
        /// The most bytes that may be queued. Further submissions are refused.
        public var queueBytes: Int
        /// After this long without work the durable mark is synced too, so that recovery need not guess. Zeroing the
        /// next segment also pauses for this long once it has delayed a batch, unless the current segment is half full.
        public var idle: Duration

        public init(
            batchBytes: Int = 256 << 10, queueBytes: Int = 64 << 20, idle: Duration = .milliseconds(100)
        ) {
            self.batchBytes = batchBytes
            self.queueBytes = queueBytes
            self.idle = idle
        }
    }

    /// The outcome of a submission.
    public enum Outcome: Sendable, Equatable {
        /// It is on stable storage.
        case durable
        /// Nothing of it was written.
        case refused(LogError)
    }

    /// Whether a submission was accepted.
    public enum Admission: Sendable, Equatable {
        case accepted
        /// The queue is at its size limit. The submission will not be written; wait for completions.
        case queueFull
        /// The thread has ended or is about to.
        case stopped
    }

    private enum Work: Sendable {
        case items([LogItem], bytes: Int, round: UInt64?, @Sendable (Outcome) -> Void)
        /// Other work that needs the log, run between two batches.
        case visit(@Sendable (WriteAheadLog) throws(LogError) -> Void)
    }

    private struct Queue: Sendable {
        var work: [Work] = []
        var bytes = 0
        var isStopping = false
        var isWaiting = false
        /// Whether a caller is waiting for the next segment.
        var isHurried = false
        var counters = LogCounters()
    }

    private let queue = Mutex(Queue())
    private let arrivals = DispatchSemaphore(value: 0)
    private let ended = DispatchSemaphore(value: 0)
    private let settings: Settings
    private let fault: LogFault
    private let die: @Sendable (LogError) -> Void
    private let log: Mutex<WriteAheadLog?>

    /// - Parameters:
    ///   - log: opened by the caller. The thread owns it from now on.
    ///   - fault: ``LogFault/acknowledgeBeforeDurable`` for the simulator's self-tests, otherwise none.
    ///   - die: ends the process with the log's fatal error. Normal operation must not continue.
    public init(
        log: sending WriteAheadLog, settings: Settings = Settings(), fault: LogFault = .none,
        die: @escaping @Sendable (LogError) -> Void
    ) {
        self.settings = settings
        self.fault = fault
        self.die = die
        self.log = Mutex(log)
    }

    /// Starts the thread. Call it once.
    public func start() {
        var thread = pthread_t()
        let code = pthread_create(
            &thread, nil,
            { raw in
                guard let raw else { return nil }
                Unmanaged<LogThread>.fromOpaque(raw).takeRetainedValue().run()
                return nil
            }, Unmanaged.passRetained(self).toOpaque())
        precondition(code == 0, "no thread can be made for the log: error \(code)")
        pthread_detach(thread)
    }

    // MARK: from any thread

    /// Queues items. Those of one submission are written together and in order.
    /// - Parameters:
    ///   - round: once a submission is refused, all later submissions of that round and of earlier rounds are refused
    ///     too.
    ///   - completion: runs on the log's thread, unless the process ends first. It must be quick.
    public func submit(
        _ items: [LogItem], round: UInt64? = nil, completion: @escaping @Sendable (Outcome) -> Void
    ) -> Admission {
        let bytes = items.reduce(0) { $0 + $1.bytes }
        let (admission, wakes) = queue.withLock { queue in
            if queue.isStopping { return (Admission.stopped, false) }
            if queue.bytes + bytes > settings.queueBytes, queue.bytes > 0 { return (.queueFull, false) }
            queue.bytes += bytes
            queue.work.append(.items(items, bytes: bytes, round: round, completion))
            defer { queue.isWaiting = false }
            return (.accepted, queue.isWaiting)
        }
        if wakes { arrivals.signal() }
        return admission
    }

    /// Runs `body` with the log between two batches, for compaction or queries. This blocks every group meanwhile. A
    /// fatal error from `body` ends the thread; `body` must report any other error itself.
    public func visit(_ body: @escaping @Sendable (WriteAheadLog) throws(LogError) -> Void) -> Admission {
        let (admission, wakes) = queue.withLock { queue in
            if queue.isStopping { return (Admission.stopped, false) }
            queue.work.append(.visit(body))
            defer { queue.isWaiting = false }
            return (.accepted, queue.isWaiting)
        }
        if wakes { arrivals.signal() }
        return admission
    }

    /// Prepares the next segment without pauses, even if that delays batches.
    public func hurry() { queue.withLock { $0.isHurried = true } }

    public var counters: LogCounters { queue.withLock { $0.counters } }

    /// Writes the queued items, ends the thread and joins it. Call it once, after ``start()``.
    public func stop() {
        queue.withLock { queue in
            queue.isStopping = true
            queue.isWaiting = false
        }
        arrivals.signal()
        ended.wait()
    }

    // MARK: on the log's thread

    private func run() {
        defer { ended.signal() }
        let failure: LogError? = log.withLock { log in
            guard let log else { return nil }
            defer { log.close() }
            do throws(LogError) {
                try serve(log)
                return nil
            } catch {
                return error
            }
        }
        if let failure {
            queue.withLock { queue in
                queue.isStopping = true
                queue.work = []
            }
            die(failure)
        }
    }

    private func serve(_ log: WriteAheadLog) throws(LogError) {
        var isMarkOpen = false
        var refusedRound: UInt64 = 0
        var pauseEnd = ContinuousClock.now
        while true {
            let batch = take()
            if batch.isEmpty {
                if queue.withLock({ $0.isStopping }) { break }
                let isPaused = ContinuousClock.now < pauseEnd
                if !isPaused, try prepare(log) {
                    // Without a pause, every batch would wait for a piece of zeroing until the segment is ready. That
                    // would hit all nodes at once, because their logs fill at the same rate.
                    if queue.withLock({ !$0.work.isEmpty && !$0.isHurried }) { pauseEnd = .now + settings.idle }
                    continue
                }
                if !wait(isMarkOpen || isPaused ? settings.idle : nil), isMarkOpen {
                    try log.syncMark()
                    isMarkOpen = false
                }
                continue
            }
            try write(batch, log, &refusedRound)
            isMarkOpen = true
            if log.needsPreparation { _ = try prepare(log) }
        }
        if isMarkOpen { try log.syncMark() }
    }

    /// Takes the queued work, up to the batch size.
    private func take() -> [Work] {
        queue.withLock { queue in
            var bytes = 0
            var count = 0
            for work in queue.work {
                if case .items(_, let size, _, _) = work {
                    if count > 0, bytes + size > settings.batchBytes { break }
                    bytes += size
                }
                count += 1
            }
            let batch = Array(queue.work.prefix(count))
            queue.work.removeFirst(count)
            queue.bytes -= bytes
            return batch
        }
    }

    /// - Returns: false when time ran out.
    private func wait(_ limit: Duration?) -> Bool {
        let isIdle = queue.withLock { queue in
            guard queue.work.isEmpty, !queue.isStopping else { return false }
            queue.isWaiting = true
            return true
        }
        guard isIdle else { return true }
        guard let limit else {
            arrivals.wait()
            return true
        }
        let (seconds, attoseconds) = limit.components
        let nanoseconds = Int(seconds) * 1_000_000_000 + Int(attoseconds / 1_000_000_000)
        return arrivals.wait(timeout: .now() + .nanoseconds(nanoseconds)) == .success
    }

    private func prepare(_ log: WriteAheadLog) throws(LogError) -> Bool {
        let isUnfinished = try log.prepare()
        queue.withLock { $0.isHurried = $0.isHurried && isUnfinished }
        return isUnfinished
    }

    /// Entries are refused as soon as the disk is low, not only once the segments are used up: without space for
    /// snapshots, the log could never be truncated again.
    private func append(_ items: [LogItem], to log: WriteAheadLog) throws(LogError) {
        if log.space == .reserve {
            for case .entries(_, let entries) in items where !entries.isEmpty { throw .reserve }
        }
        try log.append(items)
    }

    private func write(_ batch: [Work], _ log: WriteAheadLog, _ refusedRound: inout UInt64) throws(LogError) {
        var items: [LogItem] = []
        var completions: [@Sendable (Outcome) -> Void] = []
        var bytes = 0
        for work in batch {
            if case .items(let some, let size, let round, let completion) = work {
                guard round ?? .max > refusedRound else {
                    refuse(.reserve, completion)
                    continue
                }
                items += some
                bytes += size
                completions.append(completion)
            }
        }
        if !completions.isEmpty {
            do throws(LogError) { try append(items, to: log) } catch {
                guard !error.isFatal else { throw error }
                completions = try writeOneByOne(batch, log, &refusedRound)
            }
            try finish(completions, count: items.count, bytes: bytes, log)
        }
        for work in batch {
            if case .visit(let body) = work {
                do throws(LogError) { try body(log) } catch {
                    if error.isFatal { throw error }
                }
            }
        }
    }

    /// Writes a batch's submissions separately after one was refused, so that the others can still succeed.
    private func writeOneByOne(
        _ batch: [Work], _ log: WriteAheadLog, _ refusedRound: inout UInt64
    ) throws(LogError) -> [@Sendable (Outcome) -> Void] {
        var written: [@Sendable (Outcome) -> Void] = []
        let refusedBefore = refusedRound
        for work in batch {
            guard case .items(let items, _, let round, let completion) = work, round ?? .max > refusedBefore else {
                continue
            }
            guard round ?? .max > refusedRound else {
                refuse(.reserve, completion)
                continue
            }
            do throws(LogError) {
                try append(items, to: log)
                written.append(completion)
            } catch {
                guard !error.isFatal else { throw error }
                refusedRound = max(refusedRound, round ?? 0)
                refuse(error, completion)
            }
        }
        return written
    }

    private func refuse(_ error: LogError, _ completion: @Sendable (Outcome) -> Void) {
        queue.withLock { $0.counters.refused += 1 }
        completion(.refused(error))
    }

    private func finish(
        _ completions: [@Sendable (Outcome) -> Void], count: Int, bytes: Int, _ log: WriteAheadLog
    ) throws(LogError) {
        if fault == .acknowledgeBeforeDurable { for completion in completions { completion(.durable) } }
        let begin = ContinuousClock.now
        _ = try log.sync()
        let duration = ContinuousClock.now - begin
        queue.withLock { queue in
            queue.counters.batches += 1
            queue.counters.items += UInt64(count)
            queue.counters.bytes += UInt64(bytes)
            queue.counters.syncs += 1
            queue.counters.syncTime.add(duration)
        }
        if fault != .acknowledgeBeforeDurable { for completion in completions { completion(.durable) } }
    }
}
