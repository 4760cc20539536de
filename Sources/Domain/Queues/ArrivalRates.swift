internal import Primitives

/// Counts a queue's arrivals by class over this half-hour and the previous one. Soft state: a new leader starts empty.
struct ArrivalRates: Sendable, Equatable {
    struct Class: Sendable, Equatable {
        let skills: [SkillRequest]
        let media: MediaType
        let priority: Int32
        fileprivate var current = 1
        fileprivate var previous = 0

        var count: Int { current + previous }
    }

    /// Beyond this limit, an arrival is counted under the nearest priority with the same skills and medium, if any.
    private static let classLimit = 32
    /// A short burst after the start would otherwise look like a high rate.
    private static let shortestWindow = TimeSpan.seconds(300)

    private(set) var classes: [Class] = []
    private var firstArrival: Instant?
    private var halfHour = Instant.zero

    mutating func record(_ skills: [SkillRequest], _ media: MediaType, priority: Int32, at now: Instant) {
        advance(to: now)
        firstArrival = firstArrival ?? now
        var nearest: (index: Int, distance: Int)?
        for index in classes.indices where classes[index].media == media && classes[index].skills == skills {
            let distance = abs(Int(classes[index].priority) - Int(priority))
            if distance < nearest?.distance ?? .max { nearest = (index, distance) }
        }
        if nearest?.distance != 0, classes.count < Self.classLimit {
            classes.append(Class(skills: skills, media: media, priority: priority))
        } else if let nearest {
            classes[nearest.index].current += 1
        }
    }

    /// Drops the counts from before the previous half-hour.
    mutating func advance(to now: Instant) {
        let start = HalfHour.start(of: now)
        guard start > halfHour else { return }
        for index in classes.indices {
            classes[index].previous = halfHour + HalfHour.length == start ? classes[index].current : 0
            classes[index].current = 0
        }
        classes.removeAll { $0.previous == 0 }
        if classes.isEmpty { firstArrival = nil }
        halfHour = start
    }

    /// Returns the time that the counts cover. Call ``advance(to:)`` first.
    func window(at now: Instant) -> TimeSpan {
        max(Self.shortestWindow, min(now - (firstArrival ?? now), now - halfHour + HalfHour.length))
    }
}
