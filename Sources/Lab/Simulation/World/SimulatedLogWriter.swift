internal import Cluster
internal import NodeLog
internal import Primitives

/// The thread of a node's log in virtual time: the production log over a simulated disk, a batch at a time.
///
/// Proof for `@unchecked Sendable`: used only through a ``SimulatedWorld``, which checks its thread at each use.
final class SimulatedLogWriter: LogWriter, @unchecked Sendable {
    private let world: SimulatedWorld
    private let life: NodeLife
    private let log: WriteAheadLog
    private let disk: SimulatedDisk
    /// The longest time of one sync; zero completes at once.
    private let longest: TimeSpan
    /// The share of syncs that take much longer, in thousandths.
    private let slowPerThousand: Int
    private let die: (LogError) -> Void
    private var queue: [(items: [LogItem], round: UInt64?, done: @Sendable (WriteOutcome) -> Void)] = []
    /// Other work that needs the log, run between two batches.
    private var visits: [() -> Void] = []
    private var isSyncing = false
    private var refusedRound: UInt64 = 0

    /// - Parameter die: ends the process, since the disk's state is unknown.
    init(
        world: SimulatedWorld, life: NodeLife, log: WriteAheadLog, disk: SimulatedDisk, longest: TimeSpan,
        slowPerThousand: Int, die: @escaping (LogError) -> Void
    ) {
        self.world = world
        self.life = life
        self.log = log
        self.disk = disk
        self.longest = longest
        self.slowPerThousand = slowPerThousand
        self.die = die
    }

    func write(
        _ items: [LogItem], round: UInt64?, done: @escaping @Sendable (WriteOutcome) -> Void
    ) -> Bool {
        queue.append((items, round, done))
        if !isSyncing { begin() }
        return true
    }

    func compact(keeping segments: Int, done: @escaping @Sendable ([UInt32]) -> Void) {
        visit { log throws(LogError) in
            _ = try log.compact()
            done(log.groupsPinning(oldest: max(0, log.olderSegments - segments)))
        }
    }

    func turnOver(done: @escaping @Sendable (UInt32?) -> Void) {
        visit { log throws(LogError) in done(try log.turnOver()) }
    }

    func purge(through segment: UInt32, done: @escaping @Sendable (Bool) -> Void) {
        visit { log throws(LogError) in done(try log.purge(through: segment)) }
    }

    private func visit(_ body: @escaping (WriteAheadLog) throws(LogError) -> Void) {
        visits.append { [unowned self] in carryOut { () throws(LogError) in try body(log) } }
        if !isSyncing { begin() }
    }

    private func begin() {
        guard life.isAlive else { return }
        let visits = visits
        self.visits = []
        for visit in visits where life.isAlive { visit() }
        guard life.isAlive, !queue.isEmpty else { return }
        isSyncing = true
        let batch = queue
        queue = []
        var written: [@Sendable (WriteOutcome) -> Void] = []
        for part in batch {
            guard part.round ?? .max > refusedRound else {
                part.done(.refused)
                continue
            }
            do throws(LogError) {
                try log.append(part.items)
                written.append(part.done)
            } catch {
                if error.isFatal { return die(error) }
                refusedRound = max(refusedRound, part.round ?? 0)
                part.done(error == .reserve ? .refused : .failed(error))
            }
        }
        carryOut { () throws(LogError) in _ = try log.prepare() }
        var pause = longest > .zero ? world.span(50...max(51, longest.microseconds)) : .microseconds(1)
        if world.chance(slowPerThousand) { pause = pause + world.span(20_000...600_000) }
        world.at(max(world.now, disk.hangsUntil) + pause) { [self] in
            guard life.isAlive, carryOut({ () throws(LogError) in _ = try log.sync() }) else { return }
            isSyncing = false
            for done in written { done(.durable) }
            begin()
        }
    }

    /// - Returns: false when nothing was done, or the process is gone.
    @discardableResult
    private func carryOut(_ body: () throws(LogError) -> Void) -> Bool {
        do {
            try body()
            return true
        } catch {
            if error.isFatal, life.isAlive { die(error) }
            return false
        }
    }
}
