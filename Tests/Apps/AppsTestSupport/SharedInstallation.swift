/// Keeps one installation running while any suite needs it, and lends it to one test at a time.
actor SharedInstallation {
    private struct Run {
        let task: Task<Void, Never>
        let installation: Task<Installation?, any Error>
    }

    static let shared = SharedInstallation()

    private var run: Run?
    private var suites = 0
    private var isLent = false
    private var waiting: [CheckedContinuation<Void, Never>] = []

    /// The first suite starts the installation, and the last one stops it.
    func keep(during body: @Sendable () async throws -> Void) async throws {
        suites += 1
        let current = run ?? Self.start()
        run = current
        var failure: (any Error)?
        do {
            _ = try await current.installation.value
            try await body()
        } catch {
            failure = error
        }
        suites -= 1
        if suites == 0 {
            run = nil
            current.task.cancel()
            await current.task.value
        }
        if let failure { throw failure }
    }

    /// Tests take turns, so that each may move the clock.
    func lend(to body: @Sendable (Installation?) async throws -> Void) async throws {
        if isLent { await withCheckedContinuation { waiting.append($0) } }
        isLent = true
        defer { if waiting.isEmpty { isLent = false } else { waiting.removeFirst().resume() } }
        try await body(run?.installation.value)
    }

    private static func start() -> Run {
        let (started, sink) = AsyncThrowingStream.makeStream(of: Installation.self)
        let task = Task.detached {
            do {
                try await Installation.run { installation in
                    sink.yield(installation)
                    while true { try await Task.sleep(for: .seconds(3_600)) }
                }
            } catch {
                sink.finish(throwing: error)
            }
        }
        return Run(task: task, installation: Task { try await started.first { _ in true } })
    }
}
