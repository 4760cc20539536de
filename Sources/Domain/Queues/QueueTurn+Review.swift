internal import Primitives

/// Agents announce only changes, so the queue asks for whatever else it lacks (docs/decisions/0077-announcements.md).
extension QueueTurn {
    /// A large queue reviews its agents in slices, so that it does not block its loop.
    private static let agentsPerReviewSlice = 128
    private static let reviewPause = TimeSpan.milliseconds(5)

    /// Runs after each decision. An idle queue has no timer.
    mutating func scheduleReview() {
        guard context.announcesOnlyChanges else { return }
        let mayMatch = state.waitingCount > 0 && !(view.free.isEmpty && view.reserving.isEmpty)
        let isNeeded = mayMatch || !view.unreviewed.isEmpty || !view.unconfirmed.isEmpty || !view.prospects.isEmpty
        view.reviewAt = isNeeded ? view.reviewAt ?? context.nextAnnouncement : nil
    }

    /// Asks the unconfirmed agents, and those who are free beside a ticket that they may take: their bids were lost or
    /// have expired. The queue bids in reply to each announcement.
    mutating func review() {
        if view.unreviewed.isEmpty { beginReview() }
        for _ in 0..<Self.agentsPerReviewSlice {
            guard let agent = view.unreviewed.popFirst() else { break }
            if view.unconfirmed.contains(agent) || isUnserved(agent) { ask([agent]) }
            sendProspect(to: agent, again: true)
        }
        view.reviewAt = view.unreviewed.isEmpty ? nil : context.now + Self.reviewPause
    }

    private func isUnserved(_ agent: AgentID) -> Bool {
        guard let snapshot = view.free[agent], view.bidWindow(of: agent, at: context.now) == nil else { return false }
        return bestWaiting(for: snapshot, media: nil) != nil
    }

    private mutating func beginReview() {
        // Outsiders are asked by their own timer.
        view.unconfirmed = view.unconfirmed.filter(state.roster.agents.contains)
        var agents = view.unconfirmed.union(view.prospects.keys)
        if state.waitingCount > 0 { agents = agents.union(view.free.keys).union(view.reserving.keys) }
        view.unreviewed = agents.sorted()[...]
        if !view.newcomers.isEmpty { reconsiderNewcomers() }
    }
}
