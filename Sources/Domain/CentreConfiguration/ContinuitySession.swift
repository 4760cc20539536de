public import Primitives

/// An interaction in relation to its customer's other interactions on all channels, for reports.
public struct ContinuitySession: Sendable, Equatable {
    /// Whether the customer came back: when the interaction began, another had ended recently or an older one was open.
    public let isReactive: Bool
    /// The treatment that was applied last, to any of the customer's interactions.
    public let lastTreatment: String?
    /// The treatment that would apply if the customer contacted the same queue again now, in the same medium.
    public let nextTreatment: String?

    /// - Parameter customer: combined with its merged customers. The primary's open conversations count as the oldest.
    public init(_ view: ConversationView, of customer: CustomerView, _ centre: CentreState, at now: Instant) {
        let (work, history) = (view.work, customer.history)
        let isOldest = history.open.first.map { $0 == view.id } ?? true
        // Neither an outbound contact nor the centre's reopening is a customer coming back.
        let isByCentre = work.isOutbound || history.resumed.contains(view.id)
        isReactive = !isByCentre && (!isOldest || history.hadContact(before: view.began))
        lastTreatment = history.lastTreatment
        nextTreatment = centre.treatment(
            of: NewConversation(queue: work.queue, media: work.media), CustomerFacts(customer, at: now))
    }
}
