internal import Primitives

/// A leader's search for entities that have not changed for a period. Only recent changes take memory.
struct IdleCandidates {
    private static let sweepsPerPeriod: Int64 = 4

    private var lastChanges: [EntityID: Instant] = [:]
    private var nextSweep: Instant?
    /// The rest of the last sweep.
    private var found: [EntityID] = []

    mutating func noteChange(of entity: EntityID, at time: Instant) {
        if nextSweep != nil { lastChanges[entity] = time }
    }

    mutating func forget(_ entity: EntityID) { lastChanges[entity] = nil }

    /// Starts to note changes. The first sweep waits for a whole period, since earlier changes are unknown.
    mutating func start(at now: Instant, period: TimeSpan) { nextSweep = nextSweep ?? now + period }

    /// Finds the idle ones among the resident entities, if a sweep is due.
    mutating func sweep(_ residents: @autoclosure () -> [EntityID], at now: Instant, period: TimeSpan) {
        guard let due = nextSweep, due <= now else { return }
        lastChanges = lastChanges.filter { now - $0.value < period }
        guard found.isEmpty else { return }
        nextSweep = now + .microseconds(period.microseconds / Self.sweepsPerPeriod)
        found = residents().filter { lastChanges[$0] == nil }.sorted(by: >)
    }

    mutating func next() -> EntityID? {
        while let entity = found.popLast() {
            if lastChanges[entity] == nil { return entity }
        }
        // Frees the capacity.
        found = []
        return nil
    }
}
