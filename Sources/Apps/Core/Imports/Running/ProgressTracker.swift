import AppCore
import Database
import Synchronization

/// Copies a running import's counts to the database, outside its transaction, and notices a request to stop.
final class ProgressTracker: Sendable {
    private static let interval = Duration.milliseconds(500)
    private static let stopped = Problem(409, "import-stopped", "The import was stopped", "The import was stopped.")

    private let store: ProgressStore
    private let latest = Mutex(ImportCounts())
    private let isStopped = Atomic(false)

    init(_ store: ProgressStore) async throws {
        self.store = store
        try await store.begin()
    }

    /// Runs until it is cancelled. The next update makes up for one that fails.
    func keepSaving() async {
        await store.services.scheduler.loop("import progress", every: Self.interval, waitsFirst: true).run {
            let stops = try? await store.renew(latest.withLock { $0 })
            if stops == true { isStopped.store(true, ordering: .relaxed) }
        }
    }

    func publish(_ report: ImportReport) throws {
        latest.withLock { $0 = report.counts }
        if isStopped.load(ordering: .relaxed) { throw Self.stopped }
    }

    /// Records the rows that are stored next without a transaction, so that a crash leaves only those in doubt.
    func announce(_ lines: [Int], after report: ImportReport) async throws {
        var progress = Self.progress(of: report, .running)
        progress.unconfirmedLines = lines
        if try await store.save(progress, in: store.services.database) { throw Self.stopped }
    }

    func finish(_ report: ImportReport, as state: ImportProgress.State) async throws {
        try await store.save(Self.progress(of: report, state), in: store.services.database)
    }

    /// Ends the import in the transaction of its rows, so that the progress is right even after a crash.
    func commit(_ report: ImportReport, in transaction: Transaction) async throws {
        let progress = ImportProgress(state: .done, stored: .all, counts: report.counts)
        if try await store.save(progress, in: transaction) { throw Self.stopped }
    }

    /// After an unconfirmed commit, the stored progress can only change if that commit failed.
    private static func progress(of report: ImportReport, _ state: ImportProgress.State) -> ImportProgress {
        ImportProgress(
            state: state, stored: report.stored == .unknown ? .nothing : report.stored,
            storedThroughLine: report.storedThroughLine, unconfirmedLines: report.unconfirmedLines,
            counts: report.counts)
    }
}
