import TandemSDK

/// The latest pages of the feed, without a gap.
package struct FeedWindow: Sendable {
    package struct Batch: Sendable {
        package var events: [TandemEvent]
        package var next: FeedCursor
        var hasUnavailableShards = false
        /// Whether further events are probably ready.
        var hasMore = false
        /// False if a consumer has read it from the cluster.
        var isShared = true
    }

    private let capacity: Int
    private var start: FeedCursor
    private var pages: [Batch] = []
    /// Each page counts as an event too, because it can be empty.
    private var size = 0
    var hasUnavailableShards = false

    package init(from start: FeedCursor, capacity: Int) {
        self.start = start
        self.capacity = capacity
    }

    package var end: FeedCursor { pages.last?.next ?? start }

    /// Adds the page that was read after ``end``.
    package mutating func append(_ events: [TandemEvent], next: String) {
        guard next != end.text else { return }
        pages.append(Batch(events: events, next: end.advanced(over: events, to: next)))
        size += events.count + 1
        while size > capacity {
            let oldest = pages.removeFirst()
            size -= oldest.events.count + 1
            start = oldest.next
        }
    }

    /// Returns exactly the events between the cursor and the end of a page, or nil if the cursor is outside the window.
    /// - Parameter limit: at least the size of a page.
    package func batch(after cursor: FeedCursor, limit: Int) -> Batch? {
        guard var (batch, rest) = align(cursor), batch.events.count <= limit else { return nil }
        while let page = rest.first, batch.events.count + page.events.count <= limit {
            batch.events += page.events
            batch.next = page.next
            rest.removeFirst()
        }
        batch.hasMore = !rest.isEmpty
        batch.hasUnavailableShards = hasUnavailableShards
        return batch
    }

    /// Returns the batch that takes the cursor to a boundary between pages, and the pages after that.
    private func align(_ cursor: FeedCursor) -> (Batch, ArraySlice<Batch>)? {
        if let last = pages.lastIndex(where: { $0.next.text == cursor.text }) {
            return (Batch(events: [], next: cursor), pages[(last + 1)...])
        }
        if cursor.text == start.text { return (Batch(events: [], next: cursor), pages[...]) }
        guard cursor.hasReached(start) else { return nil }
        if start.hasReached(cursor) { return (Batch(events: [], next: start), pages[...]) }
        guard let last = pages.firstIndex(where: { $0.next.hasReached(cursor) }),
            let events = cursor.unread(among: pages[...last].flatMap(\.events))
        else { return nil }
        return (Batch(events: events, next: pages[last].next), pages[(last + 1)...])
    }
}
