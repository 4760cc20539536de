internal import Primitives

extension Replay {
    /// What has to be known of an interaction beside its entities.
    struct Course: Sendable {
        /// Among the scenario's interactions; below 0 for what is none of them.
        let place: Int
        /// What is left to be handled while the clock does not run.
        var handle: Span?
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

    func plan(of course: Course) -> Scenario.Interaction? {
        course.isBefore ? nil : scenario.interactions[course.place]
    }
}
