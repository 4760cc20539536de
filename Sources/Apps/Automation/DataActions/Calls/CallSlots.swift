import Synchronization

/// Limits the concurrent work for each key on this instance.
final class CallSlots: Sendable {
    private let limit: Int
    private let used = Mutex<[String: Int]>([:])

    init(_ limit: Int) { self.limit = limit }

    /// Waits for a slot, which the caller must release.
    func acquire(_ key: String, until deadline: ContinuousClock.Instant) async throws {
        while .now < deadline {
            let isAcquired = used.withLock { used in
                guard used[key, default: 0] < limit else { return false }
                used[key, default: 0] += 1
                return true
            }
            if isAcquired { return }
            try await Task.sleep(for: .milliseconds(10))
        }
        throw DataActionFailure.timeout(mayHaveRun: false)
    }

    func release(_ key: String) { used.withLock { $0[key] = $0[key].flatMap { $0 > 1 ? $0 - 1 : nil } } }
}
