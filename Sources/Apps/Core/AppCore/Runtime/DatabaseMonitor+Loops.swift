import Database

extension DatabaseMonitor {
    private static let interval = Duration.milliseconds(500)

    /// Runs until the task is cancelled.
    package func run(on scheduler: Scheduler) async {
        async let _: Void = watchSessions(scheduler)
        async let _: Void = buildIndexes()
        let probes = scheduler.loop("database monitor", every: Self.interval)
        var pause = RetryPause()
        await probes.run {
            if await probe() { pause.reset() } else { probes.retry(after: pause.next()) }
        }
    }

    private func watchSessions(_ scheduler: Scheduler) async {
        var watchdog = watchdog
        await scheduler.loop("session watchdog", every: watchdog.interval, waitsFirst: true).run {
            try await watchdog.check()
        }
    }
}
