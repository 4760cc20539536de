extension ConversationState {
    /// Returns the medium under which a queue counts a segment's work. Returns nil if the queue does not count it,
    /// because the agent started it or the customer was never connected.
    func countedMedia(of segment: Segment) -> MediaType? {
        guard let work, let connected = segment.connected, let ended = segment.ended else { return nil }
        guard !segment.isOwn, segment.state != .withdrawn else { return nil }
        if let call = work.callback?.attempts.first(where: { connected <= $0.ended && $0.ended <= ended }) {
            return call.outcome == .connected ? .callback : nil
        }
        return work.media
    }
}
