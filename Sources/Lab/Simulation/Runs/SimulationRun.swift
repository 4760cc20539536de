internal import Cluster
public import Primitives
internal import Routing

/// The run of one seed: a random centre on a random cluster with random faults, checked while it runs. Then the faults
/// stop, and all work must end.
public struct SimulationRun {
    public struct Settings: Sendable {
        /// Virtual time with faults.
        public var faults = TimeSpan.seconds(90)
        /// The virtual time in which all work must end, once faults have stopped and no conversation rests after
        /// repeated refusals.
        public var timeout = TimeSpan.seconds(240)
        public var isFaultFree = false
        /// Forces full, failing and corrupted disks in this run. Otherwise every other seed has them.
        public var alwaysDiskFaults = false
        /// Adds ``UseCaseClients``. Their traffic changes the whole run, so a seed has them only on request.
        public var hasUseCases: Bool
        public var planted: PlantedBug?
        /// The numbers of the faults to inject; nil for all.
        public var strikes: Set<Int>?
        /// Keys of queues and agents whose every decision is written into the trace.
        public var followed: Set<String> = []

        public init(isFaultFree: Bool = false, planted: PlantedBug? = nil) {
            self.isFaultFree = isFaultFree
            self.planted = planted
            hasUseCases = planted?.concernsUseCases ?? false
        }
    }

    public struct Report: Sendable {
        /// The kinds of fault that ``faults`` can count.
        public static var kindsOfFault: [String] { Nemesis.kinds + ["replayedFrame"] }

        public let seed: UInt64
        public let violation: String?
        public let traceHash: UInt64
        public let commands: UInt64
        public let frames: UInt64
        public let virtualTime: TimeSpan
        public let faults: [String: UInt64]
        /// What the nemesis did, in order; its numbers are those of ``Settings/strikes``.
        public let strikes: [String]
        /// The snapshot counters of the nodes' logs.
        public let snapshots: [String: UInt64]
        /// The number of registers whose linearizability check reached its work limit.
        public let undecided: Int
        /// How often a node was notified that it leads a shard.
        public let leaderships: UInt64
        /// The committed fragments of large records.
        public let fragments: Int
        public let accepted: Int
        public let coverage: Coverage
        public let ended: [String: Int]
        /// The newest lines of the event log.
        public let trace: [String]
    }

    private let seed: UInt64
    private let settings: Settings
    private let world: SimulatedWorld
    private let cluster: SimulatedCluster
    private let centre: SimulatedCentre
    private let registers: RegisterClients
    private let nemesis: Nemesis
    private let supervisor: SimulatedSupervisor
    private let hasSupervisor: Bool
    private let operating: SimulatedOperator
    private let source: CustomerSource
    private let useCases: UseCaseClients
    private let correspondent: Correspondent
    private let followUps: SimulatedFollowUps
    private let scores: SimulatedScores
    private let feedConsumer: FeedConsumer?

    public init(seed: UInt64, settings: Settings = Settings()) {
        self.seed = seed
        self.settings = settings
        // The cause may lie long before the failing check, so retain a longer trace.
        world = settings.followed.isEmpty ? SimulatedWorld(seed: seed) : SimulatedWorld(seed: seed, traceLimit: 100_000)
        var cluster = SimulatedCluster.Settings()
        var centre = SimulatedCentre.Settings()
        var powers = Nemesis.Powers()
        cluster.planted = settings.planted
        cluster.varyPlacement(seed: seed)
        if settings.isFaultFree {
            cluster.longestCommit = .zero
            centre.isUnruly = false
        } else {
            cluster.shardCount = [4, 16, 64][Int(world.random { $0.pick(0...2) })]
            cluster.longestCommit = world.chance(300) ? .zero : world.span(200...8_000)
            // In some runs, even a briefly absent node needs a snapshot.
            let isShort = world.chance(300)
            cluster.snapshotBytes = Int(world.random { $0.pick(1_000...(isShort ? 4_000 : 60_000)) })
            cluster.checkEvery = UInt64(world.random { $0.pick(1...200) })
            cluster.trailingEntries = UInt64(world.random { $0.pick(0...(isShort ? 10 : 200)) })
            // With the larger offsets some nodes are so far from the others that they should not lead.
            let isClockOff = world.chance(100)
            cluster.clockOffset = world.random { isClockOff ? $0.pick(500_000...3_000_000) : $0.pick(0...200_000) }
            powers.hasClockFaults = isClockOff || world.chance(100)
            powers.partitions = world.chance(700) ? Int(world.random { $0.pick(50...400) }) : 0
            // Derived from the seed instead of drawn, because another draw would change every recorded seed's run.
            powers.severs = seed % 11 == 8
            cluster.clockDrift = world.random { $0.pick(0...500) }
            centre.queues = Int(world.random { $0.pick(1...4) })
            centre.agents = Int(world.random { $0.pick(2...6) })
            centre.conversations = Int(world.random { $0.pick(10...50) })
            cluster.replicationFactor = world.chance(300) ? 1 : 3
            powers.wipes = cluster.replicationFactor == 1 && world.chance(600)
            // A wiped disk takes the registry with it where that has one copy.
            if settings.planted?.concernsPlaces ?? false { powers.wipes = false }
            // The use cases guarantee nothing about a shard that has lost its only copy.
            if settings.hasUseCases { powers.wipes = false }
            if !powers.wipes {
                // Two nodes, one of which becomes a learner on request. Others may join them.
                let areTwo = cluster.replicationFactor == 1 && world.chance(600)
                cluster.nodes = areTwo ? 2 : Int(world.random { $0.pick(3...5) })
                powers.pairs = areTwo && world.chance(800)
                powers.moves = areTwo || world.chance(500) || settings.planted?.concernsPlaces ?? false
            }
            if world.chance(500) || settings.alwaysDiskFaults {
                powers.hasDiskFaults = true
                cluster.slowSyncs = Int(world.random { $0.pick(0...10) })
                // Only one node's disk gets corrupted, so two good copies of everything remain.
                let node = Int(world.random { $0.pick(0...Int64(min(2, cluster.nodes - 1))) })
                powers.hasCopies = cluster.replicationFactor == 3
                if powers.hasCopies || cluster.nodes == 2 { powers.decaying = node }
            }
        }
        if seed % 3 == 0, !settings.isFaultFree { centre.rules = SimulatedRules(seed: seed) }
        hasSupervisor = seed % 8 == 5 && !settings.isFaultFree
        centre.asksForWrapUp = hasSupervisor
        centre.knowsCustomers = !settings.isFaultFree
        centre.hasFollowUps = seed % 13 >= 7 && !settings.isFaultFree
        centre.hasScores = seed % 19 < 11 && !settings.isFaultFree
        cluster.isOperated = seed % 8 == 2 && !settings.isFaultFree
        if !settings.isFaultFree { cluster.origin = SimulatedCluster.Origin(seed: seed) }
        // These seeds start at the newest format.
        if [3, 6].contains(seed % 7), !settings.isFaultFree { centre.workItems = 12 }
        cluster.history = Self.historySettings(seed: seed)
        if settings.hasUseCases ? seed % 4 < 2 : seed % 17 == 14 { cluster.recordBytes = 600 }
        if !settings.isFaultFree { cluster.varyLocalDelivery(seed: seed) }
        cluster.needsRetentionPermit = settings.hasUseCases
        self.cluster = SimulatedCluster(world: world, settings: cluster)
        self.centre = SimulatedCentre(cluster: self.cluster, settings: centre)
        registers = RegisterClients(calls: self.centre.calls, world: world)
        supervisor = SimulatedSupervisor(centre: self.centre, seed: seed)
        useCases = UseCaseClients(cluster: self.cluster, seed: seed)
        source = CustomerSource(centre: self.centre, seed: seed)
        correspondent = Correspondent(centre: self.centre, seed: seed)
        followUps = SimulatedFollowUps(centre: self.centre, seed: seed)
        scores = SimulatedScores(centre: self.centre, seed: seed)
        feedConsumer = seed % 2 == 0 ? FeedConsumer(cluster: self.cluster, seed: seed) : nil
        operating = SimulatedOperator(cluster: self.cluster, seed: seed)
        nemesis = Nemesis(powers, of: self.cluster, self.centre, registers, only: settings.strikes)
    }

    /// Four seeds in five evict ended and idle entities within seconds, while messages for them are still in flight.
    private static func historySettings(seed: UInt64) -> HistorySettings {
        var history = HistorySettings()
        history.evictAfter = .seconds([600, 0, 1, 0, 6][Int(seed % 5)])
        history.partBytes = 400
        return history
    }

    /// Makes a decision check report this violation after a delay, so that tests can verify that it is not overlooked.
    package func plant(_ violation: String, after delay: TimeSpan) {
        world.after(delay) { OrderLedger.record { $0.report(violation) } }
    }

    public func run() -> Report {
        let begin = world.now
        cluster.watchOrder(following: settings.followed)
        cluster.onStart = { [centre] node in for desktop in centre.desktops { desktop.attach(to: node) } }
        for id in cluster.nodeIDs { cluster.start(id) }
        centre.open()
        registers.open(until: begin + settings.faults)
        let state = Progress()
        if !settings.isFaultFree { nemesis.begin(until: begin + settings.faults) }
        if centre.settings.knowsCustomers { source.open(until: begin + settings.faults) }
        if seed % 2 == 1, !settings.isFaultFree { correspondent.open(until: begin + settings.faults) }
        if centre.settings.hasFollowUps { followUps.open(until: begin + settings.faults) }
        if centre.settings.hasScores { scores.open(until: begin + settings.faults) }
        feedConsumer?.open(until: begin + settings.faults)
        if settings.hasUseCases {
            useCases.open(until: begin + settings.faults, injectingFaults: !settings.isFaultFree)
        }
        if hasSupervisor { supervisor.open(until: begin + settings.faults) }
        if cluster.settings.isOperated { operating.open(until: begin + settings.faults) }
        if cluster.settings.origin == .oldRelease { cluster.upgrade(within: settings.faults) }
        check(state)
        world.run(until: begin + settings.faults) { state.violation != nil || (settings.isFaultFree && centre.isOver) }
        if state.violation == nil { finish(state) }
        centre.calls.isClosed = true
        cluster.end()
        return report(state, begin)
    }

    /// Proof for `@unchecked Sendable`: used on the simulator's one thread.
    private final class Progress: @unchecked Sendable {
        /// Only the first violation is stored. Periodic checks run alongside the final ones, and neither may clear the
        /// other's finding.
        private(set) var violation: String?
        var waits = ProgressChecker()

        func report(_ found: String?) { violation = violation ?? found }
    }

    /// Stops the faults for a quorum, after which all acknowledged work must end. Then starts every node, and the logs
    /// must agree.
    private func finish(_ state: Progress) {
        nemesis.isCalm = true
        world.note("calm")
        cluster.network.delays = SimulatedNetwork.Delays()
        for id in cluster.nodeIDs { cluster.start(id) }
        if cluster.wipes > 0 {
            centre.configure()
            // The floor can have been lost too, and clients still retry commands that need it.
            cluster.raiseFloor()
        }
        centre.calmDown()
        let work = { centre.runToEnd(within: settings.timeout) { state.violation != nil } }
        if settings.isFaultFree || centre.isOver { work() } else { nemesis.withQuorumAlone(work) }
        finishUseCases(state)
        guard state.violation == nil else { return }
        guard centre.isOver else {
            var open = (centre.customers.filter { !$0.isOver }.map(\.id) + centre.desktops.flatMap(\.added)).sorted()
            open += centre.workItems.filter { !$0.isOver }.map(\.id)
            state.report(
                registerViolation ?? "promise 1: not ended though faults are over: \(open.prefix(5)) of \(open.count)")
            cluster.noteLeaderless()
            cluster.noteUnsettled()
            for line in cluster.inspect().summary(of: Array(open.prefix(5))) { world.note(line) }
            return
        }
        // Shard moves in progress must finish too.
        let end = world.now + settings.timeout
        // An operation that was requested at the last moment may start only now.
        repeat {
            // Check only now and then, because the check inspects everything.
            while state.violation == nil, world.now < end, !cluster.isPlaced {
                world.run(until: world.now + .milliseconds(200)) { state.violation != nil }
            }
            cluster.retireRemoved()
            world.run(until: world.now + .seconds(20)) { state.violation != nil }
        } while state.violation == nil && world.now < end && !cluster.isPlaced
        guard state.violation == nil else { return }
        state.report(
            foundWhileDeciding ?? cluster.differingReplicas() ?? cluster.wrongMembership() ?? cluster.misplaced()
                ?? cluster.outdatedFormat() ?? registerViolation)
        state.report(WorkItemChecker(centre: centre).firstViolationInLogs())
        if state.violation == nil { checkWhatIsLeft(state) }
        if state.violation == nil {
            state.report(EvictionChecker.firstViolation(in: cluster, within: settings.timeout))
        }
        if state.violation == nil {
            state.report(feedConsumer?.firstViolation(within: settings.timeout) ?? foundWhileDeciding)
        }
        if state.violation == nil, settings.hasUseCases { checkRetention(state) }
    }

    /// Runs last, because it deletes the data that the other checks read.
    private func checkRetention(_ state: Progress) {
        useCases.openRetention()
        finishUseCases(state)
        state.report(foundWhileDeciding)
        guard state.violation == nil else { return }
        state.report(ArchiveChecker.firstViolation(in: cluster, by: useCases.judges, within: settings.timeout))
        state.report(foundWhileDeciding ?? cluster.differingReplicas())
    }

    private func finishUseCases(_ state: Progress) {
        world.run(until: world.now + settings.faults + settings.timeout) {
            state.violation != nil || useCases.unfinished.isEmpty
        }
        state.report(useCases.unfinished.min().map { "use case \($0): not finished although faults are over" })
    }

    /// Checks that nothing is in flight or held any more, and that the archives are complete.
    private func checkWhatIsLeft(_ state: Progress) {
        var left = lookAtAll()
        if cluster.wipes == 0, left.underWay != nil {
            // A leader that has just changed does not know yet what was acknowledged.
            world.run(until: world.now + .seconds(10)) { false }
            left = lookAtAll()
            if left.underWay != nil { cluster.noteUnsettled() }
        }
        if cluster.wipes == 0 {
            let judges =
                registers.judges + (centre.settings.knowsCustomers ? source.judges : []) + correspondent.judges + [
                    operating.auditJudge
                ]
            let unbalanced = cluster.settings.origin == .newest ? left.unbalancedQueue : nil
            guard let tally = try? AnswerTally(of: cluster) else {
                return state.report("figures: a committed record cannot be decoded")
            }
            state.report(
                left.differingFigures(tally) ?? unbalanced ?? left.underWay
                    ?? ArchiveChecker.firstViolation(
                        in: cluster, by: judges + useCases.judges, within: settings.timeout))
        }
        for agent in left.agents where !agent.slots.isEmpty {
            state.report("I4: \(agent.id) holds at the end \(agent.slots.map { "\($0.ticket) \($0.state)" })")
        }
        for queue in left.queues where !queue.tickets.isEmpty {
            state.report("I4: \(queue.id) holds \(queue.tickets.keys.sorted()) at the end")
        }
        state.report(foundWhileDeciding)
    }

    /// Collects the violations that the observers of logs, decisions and clients have recorded.
    private var foundWhileDeciding: String? {
        cluster.ledger.violation ?? OrderLedger.takeViolations().first ?? centre.snooper.violation
    }

    /// Inspects all shards. Waits for any group that has no leader because it is being handed over.
    private func lookAtAll() -> ClusterSnapshot {
        let end = world.now + .seconds(5)
        var look = cluster.inspect()
        while !look.unseen.isEmpty, world.now < end {
            world.show("nobody leads the groups \(look.unseen)")
            world.run(until: world.now + .milliseconds(100)) { false }
            look = cluster.inspect()
        }
        return look
    }

    /// Describes a reply that a register client must not have received. After a wipe, the guarantees about the old log
    /// do not apply.
    private var registerViolation: String? { cluster.wipes > 0 ? nil : registers.firstViolation() }

    private func check(_ state: Progress) {
        world.after(world.span(4_000...160_000)) { [self] in
            guard state.violation == nil else { return }
            let snapshot = cluster.inspect()
            let clockError = max(nemesis.clockError, .microseconds(cluster.settings.clockOffset)) + .milliseconds(200)
            let checker = InvariantChecker(
                snapshot: snapshot, now: world.now, clockError: clockError, unparked: supervisor.unparked)
            state.report(foundWhileDeciding ?? checker.firstViolation())
            state.report(state.waits.firstViolation(in: snapshot, of: cluster, clockError: clockError))
            state.report(WorkItemChecker(centre: centre).firstLateTimer(in: snapshot, clockError: clockError))
            if centre.settings.hasFollowUps {
                state.report(followUps.firstViolation(in: snapshot, clockError: clockError))
            }
            if !nemesis.isCalm, !settings.isFaultFree, world.chance(200) { centre.snooper.guess(snapshot) }
            check(state)
        }
    }

    private func report(_ state: Progress, _ begin: Instant) -> Report {
        var ended: [String: Int] = [:]
        for customer in centre.customers {
            ended[customer.endReason?.description ?? (customer.isLostByWipe ? "lostByWipe" : "open"), default: 0] += 1
        }
        return Report(
            seed: seed, violation: state.violation, traceHash: world.traceHash, commands: centre.calls.calls,
            frames: cluster.network.frames, virtualTime: world.now - begin,
            faults: nemesis.faults.merging(["replayedFrame": cluster.network.replays].filter { $0.value > 0 }) { $1 },
            strikes: nemesis.strikes,
            snapshots: [
                "stored": cluster.snapshots.stored, "sent": cluster.snapshots.sent,
                "installed": cluster.snapshots.installed,
            ],
            undecided: registers.undecided, leaderships: cluster.ledger.leaderships,
            fragments: cluster.ledger.fragmentCount,
            accepted: centre.desktops.reduce(0) { $0 + $1.accepted }, coverage: Coverage.take(),
            ended: ended, trace: world.trace)
    }
}
