internal import Primitives

extension Replay {
    /// What has to be known of an interaction beside its entities.
    struct Course: Sendable {
        /// Among the scenario's interactions; below 0 for what is none of them.
        let place: Int
        /// What is left to be handled while the clock does not run.
        var handle: TimeSpan?
        /// The time that earlier offers rang without being accepted.
        var rung = TimeSpan.zero
        var ringingSince: Instant?
        /// When its handling will be over.
        var end: Agenda.Moment?
        /// When its customer will give up.
        var abandon: Agenda.Moment?
        /// The customer is not joined with the agent who has just accepted.
        var fails = false
        /// When the call to the customer will have an outcome.
        var dial: Agenda.Moment?
        /// Work that was in hand at the beginning: nothing is told of it.
        var isBefore: Bool { place < 0 }
    }

    /// Starts an offer's ring, and returns the part of the interaction's ring time that is left.
    mutating func startRinging(_ id: String, _ course: Course) -> TimeSpan {
        guard let ring = plan(of: course)?.ring, ring > course.rung else { return .zero }
        courses[id]?.ringingSince = now
        return TimeSpan(microseconds: ring.microseconds - course.rung.microseconds)
    }

    mutating func stopRinging(_ id: String, _ course: Course) {
        guard let since = course.ringingSince else { return }
        courses[id]?.rung = course.rung + (now - since)
        courses[id]?.ringingSince = nil
    }

    func plan(of course: Course) -> Scenario.Interaction? {
        course.isBefore ? nil : scenario.interactions[course.place]
    }
}
