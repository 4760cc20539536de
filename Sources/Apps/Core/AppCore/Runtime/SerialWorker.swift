/// Handles items one at a time, in order. Once released, it finishes the waiting items and ends.
package final class SerialWorker<Item: Sendable>: Sendable {
    private let items: AsyncStream<Item>.Continuation

    /// - Parameter limit: the most items that wait.
    package init(limit: Int, _ handle: @escaping @Sendable (Item) async -> Void) {
        let (stream, items) = AsyncStream.makeStream(of: Item.self, bufferingPolicy: .bufferingOldest(limit))
        self.items = items
        Task.detached { for await item in stream { await handle(item) } }
    }

    deinit { items.finish() }

    /// Returns false, and drops the item, if too many wait.
    package func add(_ item: Item) -> Bool {
        if case .enqueued = items.yield(item) { true } else { false }
    }
}
