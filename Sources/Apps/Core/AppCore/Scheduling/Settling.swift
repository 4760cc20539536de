import Database
import Synchronization

/// Lets one request of a test wait until this instance has no background work left. It skips that work's pauses.
final class Settling: Sendable {
    private static let roundCheck = Duration.milliseconds(5)

    private let feed: [FeedRunner]
    private let services: Services
    /// The work that the last check has found.
    private let busy = Mutex<[String]>([])

    init(feed: [FeedRunner], _ services: Services) {
        self.feed = feed
        self.services = services
    }

    /// - Throws: a ``Problem`` that names the work that is left after `limit`.
    func wait(upTo limit: Duration) async throws {
        let (results, result) = AsyncStream.makeStream(of: Result<Void, any Error>.self)
        // Cancelling does not end a statement that hangs, so the limit must not wait for this task.
        let passes = Task {
            do { result.yield(.success(try await settle())) } catch { result.yield(.failure(error)) }
        }
        defer { passes.cancel() }
        let outcome = try await withTimeLimit(limit) { await results.first { _ in true } }
        if case let outcome?? = outcome { return try outcome.get() }
        let names = busy.withLock { $0 }.sorted().joined(separator: ", ")
        throw Problem.conflict("Still busy: \(names.nonBlank ?? "new events keep arriving").")
    }

    /// Jobs cause events, and events cause jobs. So two passes in a row must find no work, and no event between them.
    private func settle() async throws {
        var pause = RetryPause(first: .milliseconds(50), longest: .milliseconds(400))
        var quietAt: Int?
        while true {
            guard services.hasDatabase else { throw DatabaseError.unavailable("it does not accept writes") }
            try await runRounds()
            let events = feed.map(\.eventCount).reduce(0, +)
            let consumers = try await FeedRunner.behind(among: feed)
            let jobs = try await services.jobDispatcher.unfinishedKinds(in: services.jobs)
            let found = consumers.map { "the feed consumer \($0)" } + jobs.map { "the job \($0)" }
            busy.withLock { $0 = found }
            if found.isEmpty, quietAt == events { return }
            quietAt = found.isEmpty ? events : nil
            if !found.isEmpty { await pause.sleep() }
            try Task.checkCancellation()
        }
    }

    private func runRounds() async throws {
        let unfinished = services.scheduler.hurryClockFollowers()
        let known = busy.withLock { $0 }
        while case let names = unfinished(), !names.isEmpty {
            busy.withLock { $0 = known + names.map { "the loop \($0)" } }
            try await Task.sleep(for: Self.roundCheck)
        }
        busy.withLock { $0 = known }
    }
}
