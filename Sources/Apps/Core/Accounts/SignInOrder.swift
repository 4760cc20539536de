/// Decides which sign-in runs next. One that was refused after a long wait gets its place back when it is repeated.
package struct SignInOrder<Caller: Sendable>: Sendable {
    package enum Admission { case runs, waits, refused }

    private struct Entry {
        let caller: Caller
        let key: String
        let place: Int
        let deadline: ContinuousClock.Instant
    }

    /// Also limits the reserved places.
    private static var waitingLimit: Int { 10_000 }
    /// Proxies commonly give up after a minute, and a hash for a client that has left only delays the others.
    private static var waitLimit: Duration { .seconds(50) }
    private static var reservation: Duration { .seconds(120) }

    private var free: Int
    private var lastPlace = 0
    /// Sorted by place.
    private var waiting: [Entry] = []
    private var reserved: [String: (place: Int, until: ContinuousClock.Instant)] = [:]

    package init(runningLimit: Int) { free = runningLimit }

    /// - Parameter key: the same for each attempt of one person.
    package mutating func arrive(_ caller: Caller, key: String, now: ContinuousClock.Instant) -> Admission {
        guard waiting.count < Self.waitingLimit else { return .refused }
        let kept = reserved.removeValue(forKey: key).flatMap { $0.until > now ? $0.place : nil }
        guard free == 0 else {
            free -= 1
            return .runs
        }
        lastPlace += 1
        let entry = Entry(caller: caller, key: key, place: kept ?? lastPlace, deadline: now + Self.waitLimit)
        waiting.insert(entry, at: waiting.lastIndex { $0.place < entry.place }.map { $0 + 1 } ?? 0)
        return .waits
    }

    /// Ends a running sign-in, and returns its successor and those that have waited too long.
    package mutating func finish(now: ContinuousClock.Instant) -> (next: Caller?, refused: [Caller]) {
        let late = waiting.filter { $0.deadline <= now }
        if !late.isEmpty {
            waiting.removeAll { $0.deadline <= now }
            reserved = reserved.filter { $0.value.until > now }
            for entry in late.prefix(Self.waitingLimit - reserved.count) where reserved[entry.key] == nil {
                reserved[entry.key] = (entry.place, now + Self.reservation)
            }
        }
        let next = waiting.isEmpty ? nil : waiting.removeFirst().caller
        if next == nil { free += 1 }
        return (next, late.map(\.caller))
    }
}
