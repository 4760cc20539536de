internal import Cluster
internal import Primitives

/// Injects a run's faults. Their times, kinds and targets are all drawn from the seed.
///
/// Proof for `@unchecked Sendable`: used on the simulator's one thread, which the world checks at each use.
final class Nemesis: @unchecked Sendable {
    /// The kinds of fault that a run allows.
    struct Powers {
        /// Disks are wiped, which a log with one copy does not survive.
        var wipes = false
        /// Shards move, and nodes are drained.
        var moves = false
        /// Two nodes hold learner replicas of each other's shards from the start.
        var pairs = false
        /// Disks also fill up, fail and get corrupted.
        var hasDiskFaults = false
        /// The index of the node whose disk gets corrupted.
        var decaying: Int?
        /// Whether every record has copies on other nodes from the beginning.
        var hasCopies = false
        /// The share of faults that are partitions, in thousandths.
        var partitions = 0
        /// Two nodes are disconnected from each other for so long that they give up their leaderships.
        var severs = false
        /// Clocks jump, stand still and run fast.
        var hasClockFaults = false
    }

    private enum ClockFault: String, CaseIterable {
        /// The clock is set while its node is down.
        case clockJump
        case clockFast, clockFrozen
        /// The virtual machine stands still, and its clock with it.
        case machinePaused
    }

    private enum DiskFault: String, CaseIterable { case full, failedSync, failedWrite, hungSync }

    /// All kinds that it counts, except a fault that found no target.
    static let kinds =
        Partition.allCases.map(\.rawValue) + ClockFault.allCases.map(\.rawValue) + DiskFault.allCases.map(\.rawValue)
        + [
            "cut", "gossipLost", "crash", "crashSeveral", "crashAll", "wipe", "decay", "pause", "drain", "staysAway",
            "transfer", "join", "move", "rebalance", "empty", "undrain", "cancel", "sever",
        ]

    private let powers: Powers
    private let cluster: SimulatedCluster
    private let centre: SimulatedCentre
    private let registers: RegisterClients
    /// The numbers of the faults to inject; nil for all.
    private let only: Set<Int>?
    private var world: SimulatedWorld { cluster.world }
    private(set) var faults: [String: UInt64] = [:]
    /// Each fault with its time, including the skipped ones.
    private(set) var strikes: [String] = []
    /// Whether fault injection has stopped.
    var isCalm = false
    /// The largest clock error that it has caused.
    private(set) var clockError = TimeSpan.zero
    /// No path stays blocked after this time.
    private var end = Instant.zero

    init(
        _ powers: Powers, of cluster: SimulatedCluster, _ centre: SimulatedCentre, _ registers: RegisterClients,
        only: Set<Int>?
    ) {
        self.powers = powers
        self.cluster = cluster
        self.centre = centre
        self.registers = registers
        self.only = only
    }

    func begin(until end: Instant) {
        self.end = end
        // Some runs have long calm periods, because the guarantees between responsive shards can only be checked then.
        let isCalmer = world.chance(250)
        let pause = world.random { $0.pick(isCalmer ? 10_000_000...25_000_000 : 300_000...4_000_000) }
        // Half of the runs keep links prompt while they are up, so that guarantee 4 across queues is checked at length.
        if world.chance(500) {
            cluster.network.delays.spikePerThousand = Int(world.random { $0.pick(0...30) })
            cluster.network.delays.softLossPerThousand = Int(world.random { $0.pick(0...300) })
            if world.chance(500) { cluster.network.delays.replayPerThousand = Int(world.random { $0.pick(1...100) }) }
        }
        // The first fault comes early, so that every run with faults has at least one.
        next(until: end, after: 0...10_000_000, pause)
        if powers.pairs { pair(until: end) }
    }

    private func next(until end: Instant, after wait: ClosedRange<Int64>, _ pause: Int64) {
        world.after(world.span(wait)) { [self] in
            guard world.now < end, !isCalm else { return }
            // Half of the faults come while clients are busy with one register.
            let isBusy = world.chance(500)
            if isBusy { registers.burst() }
            world.after(isBusy ? world.span(2_000...30_000) : .zero) { [self] in strike() }
            next(until: end, after: pause / 4...pause * 2, pause)
        }
    }

    private func pair(until end: Instant) {
        world.after(world.span(500_000...5_000_000)) { [self] in
            guard world.now < end, !isCalm else { return }
            cluster.pair()
            pair(until: end)
        }
    }

    private func strike() {
        guard !isCalm else { return }
        let number = strikes.count
        strikes.append("nothing")
        guard only?.contains(number) ?? true else { return }
        let (time, before) = ((world.now - SimulatedWorld.origin).seconds, faults)
        choose()
        let kinds = faults.filter { $0.value != before[$0.key] }.keys.sorted()
        strikes[number] = "\(kinds.isEmpty ? "nothing" : kinds.joined(separator: ", ")) at \(time) s"
    }

    private func choose() {
        if powers.severs, world.chance(100) {
            sever()
        } else if world.chance(powers.partitions) {
            partition()
        } else if powers.hasClockFaults, world.chance(100), let node = cluster.anyNode() {
            upsetClock(of: node.id)
        } else if world.chance(20) {
            crashMany()
        } else if powers.moves, world.chance(300) {
            count(world.chance(150) ? cluster.joinSome() : cluster.placeSome())
        } else if world.chance(250) {
            count("transfer")
            for _ in 0...world.random({ $0.pick(0...3) }) { cluster.transferSome() }
        } else if powers.hasDiskFaults, world.chance(150), let node = cluster.anyNode() {
            upsetDisk(of: node.id)
        } else if world.chance(650) {
            if let link = cluster.network.anyLink() {
                count("cut")
                cluster.network.cut(link, reconnect: true, after: world.span(1_000...3_000_000))
            }
        } else if let node = cluster.anyNode() {
            trouble(node)
        }
    }

    /// Short partitions only delay messages. Long ones outlast the election timeout, and then the link timeout.
    private func partition() {
        let longest: Int64 = world.chance(300) ? 12_000_000 : 3_000_000
        let heals = min(end, world.now + world.span(100_000...longest))
        if world.chance(100) {
            count("gossipLost")
            return cluster.network.delays.gossipLostUntil = heals
        }
        let (shape, nodes) = (world.shuffled(Partition.allCases)[0], world.shuffled(cluster.nodeIDs))
        let classes = world.chance(800) ? LinkClass.allCases : [world.shuffled(LinkClass.allCases)[0]]
        let paths = shape.paths(among: nodes)
        guard !paths.isEmpty, heals > world.now else { return }
        count(shape.rawValue)
        let length = heals - world.now
        world.note("\(shape.rawValue) \(nodes) on \(classes.map(\.rawValue)) for \(length.milliseconds) ms")
        let spread = 0...(shape == .swizzle ? length.microseconds / 2 : 0)
        for path in paths {
            world.after(world.span(spread)) { [self] in
                cluster.network.block(path, classes, until: heals + world.span(spread) * -1)
            }
        }
    }

    private func sever() {
        let (nodes, heals) = (
            world.shuffled(cluster.nodeIDs), min(end, world.now + world.span(20_000_000...50_000_000))
        )
        guard heals > world.now else { return }
        count("sever")
        world.note("sever \(nodes[0])–\(nodes[1]) for \((heals - world.now).milliseconds) ms")
        for (from, to) in [(nodes[0], nodes[1]), (nodes[1], nodes[0])] {
            cluster.network.block(.init(from: from, to: to), LinkClass.allCases, until: heals)
        }
    }

    private func upsetDisk(of id: NodeID) {
        guard let disk = cluster.machines[id]?.disk else { return }
        let kind = world.chance(400) ? .full : world.shuffled(DiskFault.allCases.filter { $0 != .full })[0]
        count(kind.rawValue)
        switch kind {
        case .full: cluster.fillDisk(of: id, for: world.span(100_000...6_000_000))
        case .failedSync: disk.failsNextSync = true
        case .failedWrite: disk.failsNextWrite = true
        case .hungSync:
            disk.hangsUntil = max(disk.hangsUntil, min(end, world.now + world.span(1_000_000...30_000_000)))
            world.note("\(id)'s disk hangs for \((disk.hangsUntil - world.now).milliseconds) ms")
        }
    }

    private func upsetClock(of id: NodeID) {
        guard let clock = cluster.machines[id]?.clock else { return }
        let (kind, length) = (world.shuffled(ClockFault.allCases)[0], world.span(100_000...3_000_000))
        count(kind.rawValue)
        world.note("\(kind) \(id) \(length.milliseconds) ms")
        if kind == .clockJump {
            crash(id)
            clock.set(off: length * (world.chance(500) ? 1 : -1))
        } else {
            clock.run(at: kind == .clockFast ? 2 : 0, for: length)
            if kind == .machinePaused { cluster.pause(id, for: length) }
        }
        clockError = max(clockError, clock.finalError)
    }

    /// Crashes two or more nodes at once, possibly all. They restart within a second.
    private func crashMany() {
        let all = world.shuffled(cluster.alive.map(\.id))
        guard all.count > 1 else { return }
        let some = all.prefix(Int(world.random { $0.pick(2...Int64(all.count)) }))
        count(some.count == all.count ? "crashAll" : "crashSeveral")
        for id in some {
            cluster.crash(id)
            world.after(world.span(10_000...1_000_000)) { [self] in cluster.start(id) }
        }
    }

    /// In half of the runs in which every shard tolerates a lost node, keeps one node down while `work` runs.
    func withQuorumAlone(_ work: () -> Void) {
        let map = cluster.map
        guard powers.decaying == nil, map.groups.allSatisfy({ map.replicas(of: $0).count >= 3 }), world.chance(500),
            let machine = cluster.anyNode().flatMap({ cluster.machines[$0.id] })
        else { return work() }
        count("staysAway")
        cluster.crash(machine.id)
        machine.isGone = true
        work()
        machine.isGone = false
        cluster.start(machine.id)
    }

    private func trouble(_ node: ClusterNode) {
        if world.chance(250) {
            count("pause")
            cluster.pause(node.id, for: world.span(100_000...8_000_000))
        } else if world.chance(250) {
            count("drain")
            node.drain()
            world.after(world.span(50_000...3_000_000)) { [self] in
                if !isCalm, cluster.node(node.id) === node { crash(node.id) }
            }
        } else {
            crash(node.id)
        }
    }

    private func crash(_ id: NodeID) {
        let wipe = powers.wipes && world.chance(400)
        let mayDecay = powers.decaying.map { cluster.nodeIDs[$0] == id } ?? false && world.chance(500)
        let decays = mayDecay && (powers.hasCopies || cluster.isMirrored(id))
        count(wipe ? "wipe" : decays ? "decay" : "crash")
        cluster.crash(id, wipe: wipe, decay: decays)
        world.after(world.span(10_000...5_000_000)) { [self] in
            cluster.start(id)
            if wipe { centre.configure() }
        }
    }

    private func count(_ kind: String) {
        precondition(kind == "nothing" || Self.kinds.contains(kind), "\(kind) is not among the kinds of fault")
        faults[kind, default: 0] += 1
    }
}
