internal import Cluster
internal import ContactCentre
internal import Membership
internal import NodeLog
internal import Primitives

/// The machines of a cluster, including those that join while it runs.
extension SimulatedCluster {
    /// The most nodes that join in one run.
    private static let joinersLimit = 2

    /// One of the computers.
    ///
    /// Proof for `@unchecked Sendable`: used on the simulator's one thread.
    final class Machine: @unchecked Sendable {
        let id: NodeID
        let clock: SimulatedClock
        let disk = SimulatedDisk()
        var life: NodeLife
        var incarnation: UInt64
        /// The number of a joining node's disk. Founders have none.
        var number: UInt64 = 0
        /// The newest format of the installed release.
        var release = FormatVersion.newest
        /// The format that its identity file is known to name.
        var format = FormatVersion.oldest
        var running: (node: ClusterNode, configurationCache: ConfigurationCache)?
        var log: ReplicatedLog?
        var snapshotStorage: SimulatedSnapshotStorage?
        var started = Instant.zero
        /// Whether its disk has been corrupted at least once.
        var isDamaged = false
        /// Whether it refused to start from its disk.
        var isOut = false
        /// Whether it is switched off for good.
        var isGone = false

        init(id: NodeID, clock: SimulatedClock, life: NodeLife, incarnation: UInt64) {
            self.id = id
            self.clock = clock
            self.life = life
            self.incarnation = incarnation
        }
    }

    /// Returns the profile that a machine's node reports to the registry.
    func profile(of machine: Machine) -> NodeProfile {
        var profile = NodeProfile(disk: machine.number, formats: FormatRange(through: machine.release))
        if settings.isOperated {
            profile.zone = "zone \(StableHash.of(machine.id.name) % 3)"
        }
        return profile
    }

    /// Switches off the machines that are no longer members.
    func retireRemoved() {
        for node in alive where map.member(node.id) == nil {
            crash(node.id)
            machines[node.id]?.isGone = true
        }
    }

    /// Adds a machine, which requests to join until it is admitted, as a real node's `ClusterEntry` does.
    /// - Returns: what was done.
    func joinSome() -> String {
        guard joiners.count < Self.joinersLimit else { return "nothing" }
        let number = UInt64(settings.nodes + joiners.count + 1)
        let offset = world.random { TimeSpan.microseconds($0.pick(-settings.clockOffset...settings.clockOffset)) }
        let drift = world.random { $0.pick(-settings.clockDrift...settings.clockDrift) }
        let machine = Machine(
            id: NodeID("n\(number)"), clock: SimulatedClock(world: world, offset: offset, drift: drift),
            life: NodeLife(), incarnation: 1)
        machine.number = number
        joiners.append(machine.id)
        ask(for: machine)
        return "join"
    }

    /// Whether a machine is still waiting to be admitted.
    var isJoining: Bool { joiners.contains { machines[$0] == nil } }

    private func ask(for machine: Machine) {
        world.after(world.span(50_000...2_000_000)) { [self] in
            guard machines[machine.id] == nil else { return }
            defer { ask(for: machine) }
            let digest = [UInt8](repeating: UInt8(truncatingIfNeeded: machine.number), count: JoinToken.digestSize)
            guard let operating = anyNode(), let seed = anyNode() else { return }
            operating.ask(
                .admit(
                    JoinToken(
                        id: "of \(machine.id)", digest: digest, node: nil, expires: world.now + .seconds(3_600)))
            ) { _ in }
            let request = JoinRequest(
                cluster: "simulated", node: machine.id, profile: profile(of: machine),
                methodTable: seed.settings.table.hash)
            seed.join(request, digest: digest) { [self] answer in
                world.note("\(machine.id) asks to join: \(Self.words(answer))")
                guard case .accepted(let map) = answer, machines[machine.id] == nil else { return }
                do {
                    let files = SnapshotFiles(machine.disk)
                    try files.keep(map)
                } catch {
                    return ledger.report("join: \(machine.id) cannot keep its map: \(error)")
                }
                machines[machine.id] = machine
                start(machine.id)
            }
        }
    }

    private static func words(_ answer: JoinAnswer) -> String {
        switch answer {
        case .accepted(let map): "accepted at epoch \(map.epoch)"
        case .refused(let reason), .notNow(let reason): reason
        }
    }
}
