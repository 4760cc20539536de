internal import Synchronization

/// Merges the feed heads that several shards or nodes report, and completes after the last report.
final class FeedHeadCollector: Sendable {
    private let state: Mutex<(heads: EventPosition, missing: Int)>
    private let complete: @Sendable (EventPosition) -> Void

    init(count: Int, complete: @escaping @Sendable (EventPosition) -> Void) {
        state = Mutex((EventPosition(), count))
        self.complete = complete
        if count == 0 { complete(EventPosition()) }
    }

    func add(_ heads: EventPosition) {
        let all = state.withLock { state -> EventPosition? in
            state.heads.advance(to: heads)
            state.missing -= 1
            return state.missing == 0 ? state.heads : nil
        }
        if let all { complete(all) }
    }
}
