import Synchronization

/// Starts the rounds of all periodic ``Loop``s of an instance, with one timer.
package final class Scheduler: Sendable {
    private struct Entry {
        enum Phase {
            case new, waiting, running
        }

        let name: String
        let waitsFirst: Bool
        let followsClock: Bool
        let start: AsyncStream<Void>.Continuation
        var timing: LoopTiming
        var phase = Phase.new
        var isHurried = false
        var rounds = 0
    }

    private struct State {
        var entries: [Int: Entry] = [:]
        var lastNumber = 0
        var timer: (due: Duration, task: Task<Void, Never>)?
    }

    let failures: FailureLog
    private let origin = ContinuousClock.now
    private let state = Mutex(State())

    package init(failures: FailureLog) { self.failures = failures }

    /// Declares a loop. The caller then runs it, for as long as the instance or something shorter lasts.
    /// - Parameters:
    ///   - interval: the real time between rounds that nothing has requested. It must be above zero.
    ///   - spacing: the least time between the end of a round and the next. It bounds the cost of wake-ups under load.
    ///   - waitsFirst: whether an interval precedes the first round.
    ///   - followsClock: whether a jump of the test clock hurries it, and ``Settling`` waits for it. Its rounds must be
    ///     short, and harmless at any frequency.
    package func loop(
        _ name: String, every interval: Duration, spacing: Duration = .zero, waitsFirst: Bool = false,
        followsClock: Bool = false
    ) -> Loop {
        let (starts, start) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let entry = Entry(
            name: name, waitsFirst: waitsFirst, followsClock: followsClock, start: start,
            timing: LoopTiming(interval: interval, spacing: spacing))
        let number = state.withLock { state in
            state.lastNumber += 1
            state.entries[state.lastNumber] = entry
            return state.lastNumber
        }
        return Loop(name, number: number, starts: starts, of: self)
    }

    /// Hurries the loops that follow the clock. Returns a function that names those whose hurried round has not ended.
    @discardableResult
    package func hurryClockFollowers() -> @Sendable () -> [String] {
        let before = state.withLock { $0.entries.filter { $1.followsClock && $1.phase != .new }.mapValues(\.rounds) }
        for number in before.keys { change(number) { $0.hurry(at: $1) } }
        return { [self] in
            let entries = state.withLock { $0.entries }
            return before.compactMap { number, rounds in
                guard let entry = entries[number] else { return nil }
                let ended = entry.rounds - (entry.phase == .running ? 1 : 0)
                return ended > rounds ? nil : entry.name
            }
        }
    }

    func isHurried(_ number: Int) -> Bool { state.withLock { $0.entries[number]?.isHurried ?? false } }

    func change(_ number: Int, _ change: (inout LoopTiming, _ now: Duration) -> Void) {
        update(number) { entry, now in change(&entry.timing, now) }
    }

    func endRound(of number: Int) {
        update(number) { entry, now in
            if entry.phase != .new || entry.waitsFirst { entry.timing.end(now: now) }
            entry.phase = .waiting
        }
    }

    func remove(_ number: Int) { state.withLock { $0.entries.removeValue(forKey: number) }?.start.finish() }

    private var now: Duration { origin.duration(to: .now) }

    private func update(_ number: Int, _ change: (inout Entry, Duration) -> Void) {
        let start = state.withLock { state -> AsyncStream<Void>.Continuation? in
            guard var entry = state.entries[number] else { return nil }
            let now = now
            change(&entry, now)
            let isDue = Self.beginIfDue(&entry, now: now)
            state.entries[number] = entry
            if entry.phase == .waiting { setTimer(to: entry.timing.due, in: &state) }
            return isDue ? entry.start : nil
        }
        start?.yield()
    }

    private static func beginIfDue(_ entry: inout Entry, now: Duration) -> Bool {
        guard entry.phase == .waiting, entry.timing.due <= now else { return false }
        entry.isHurried = entry.timing.begin(now: now)
        entry.phase = .running
        entry.rounds += 1
        return true
    }

    /// Has no effect if the timer is set to an earlier time.
    private func setTimer(to due: Duration, in state: inout State) {
        if let timer = state.timer, timer.due <= due { return }
        state.timer?.task.cancel()
        let task = Task.detached { [weak self, deadline = origin + due] in
            if (try? await Task.sleep(until: deadline)) != nil { self?.fire() }
        }
        state.timer = (due, task)
    }

    private func fire() {
        let starts = state.withLock { state in
            let now = now
            var starts: [AsyncStream<Void>.Continuation] = []
            var next: Duration?
            for (number, var entry) in state.entries where entry.phase == .waiting {
                if Self.beginIfDue(&entry, now: now) {
                    state.entries[number] = entry
                    starts.append(entry.start)
                } else {
                    next = min(entry.timing.due, next ?? entry.timing.due)
                }
            }
            state.timer.take()?.task.cancel()
            if let next { setTimer(to: next, in: &state) }
            return starts
        }
        for start in starts { start.yield() }
    }
}
