public import Primitives

/// What an interaction is among all of its customer's, on whatever channel (CE05, reporting).
public struct ContinuitySession: Sendable, Equatable {
    /// The customer came back: when it began, something had ended in the days before, or something older was open.
    public let isReactive: Bool
    /// What was applied last, to whichever interaction.
    public let lastTreatment: String?
    /// What would be applied if the customer came again now, to the same queue by the same medium.
    public let nextTreatment: String?

    /// - Parameter customer: of merged ones, all as one; what is open at the one who stands for them counts as oldest.
    public init(_ view: ConversationView, of customer: CustomerView, _ centre: CentreState, at now: Instant) {
        let (work, history) = (view.work, customer.history)
        let isOldest = history.open.first.map { $0 == view.id } ?? true
        // Whom an agent calls has not come.
        isReactive = !work.isOutbound && (!isOldest || history.hadContact(before: view.began))
        lastTreatment = history.lastTreatment
        nextTreatment = centre.treatment(
            of: NewConversation(queue: work.queue, media: work.media), CustomerFacts(customer, at: now))
    }
}
