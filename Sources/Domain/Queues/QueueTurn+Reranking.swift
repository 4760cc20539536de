internal import Primitives

/// How new rules of rank come into force (``Reranking``).
extension QueueTurn {
    /// All of the settings holds at once, but for the rules of rank where there are more tickets than one slice.
    mutating func adopt(_ settings: QueueSettings) {
        var present = settings
        // In a replay no work takes time.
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
        // Others stand first now.
        if state.settings.rank != before, state.waitingCount > 0 { view.retryAt = context.now }
    }
}
