internal import Primitives

/// Puts new rank rules into force (``Reranking``).
extension QueueTurn {
    /// Applies the settings at once, except for new rank rules when the tickets do not fit into one slice.
    mutating func adopt(_ settings: QueueSettings) {
        var present = settings
        // Scenario replay reranks at once, because its work takes no time.
        if state.tickets.count > view.ticketsPerSlice, !context.hasInstantDelivery {
            present.rank = state.settings.rank
        }
        log(.configured(present))
        let wanted = state.reranking?.value.rules ?? present.rank
        if settings.rank != wanted { log(.rankWanted(settings.rank)) }
    }

    mutating func rerankIfDue() {
        guard let due = state.reranking?.value.due, due <= context.now else { return }
        let before = state.settings.rank
        log(.reranked(UInt32(clamping: view.ticketsPerSlice)))
        // The order has changed, so match again.
        if state.settings.rank != before, state.waitingCount > 0 { view.retryAt = context.now }
    }
}
