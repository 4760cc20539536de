internal import Cluster
internal import NodeLog
internal import Primitives

/// An operator who works alongside the other clients. It queries the registry, creates and revokes join tokens, sets
/// preferred leaders, raises the version floor, removes drained machines, and purges old data from disks.
///
/// It has its own random generator, so that it does not change the other draws of a run.
///
/// Proof for `@unchecked Sendable`: used only through a ``SimulatedWorld``, which checks its thread at each use.
final class SimulatedOperator: @unchecked Sendable {
    private let cluster: SimulatedCluster
    private var dice: SeededRandom
    private var tokens = 0
    private var requests = 0
    /// The acknowledged requests that must be in the audit.
    private var audited: Set<String> = []
    /// The number of the latest purge request.
    private var purge: UInt64 = 1
    private var world: SimulatedWorld { cluster.world }

    init(cluster: SimulatedCluster, seed: UInt64) {
        self.cluster = cluster
        dice = SeededRandom(seed: StableHash.combine(seed, StableHash.of("operator")))
    }

    func open(until end: Instant) {
        world.after(.microseconds(dice.pick(100_000...2_000_000))) { [self] in
            guard world.now < end else { return }
            cluster.retireRemoved()
            if let command = command(for: cluster.map), let node = cluster.anyNode() { send(command, to: node) }
            if dice.chance(300), let node = cluster.anyNode() { purge(node) }
            open(until: end)
        }
    }

    /// Checks that the audit has every acknowledged change, and none twice.
    var auditJudge: ArchiveChecker.Judge {
        .init(entity: EntityID(.cluster, ClusterState.key)) { [audited] entries in
            let found = entries.compactMap { try? ClusterAuditEntry(decoding: $0.content).author?.request }
            if Set(found).count < found.count { return "a change is audited twice" }
            return audited.subtracting(found).min().map { "the audit lacks \($0)" }
        }
    }

    /// Sends a command. Every other one names its author, and each list of the tokens also stands for a backup.
    private func send(_ plain: ClusterCommand, to node: ClusterNode) {
        requests += 1
        let request = "request \(requests)"
        let author = ChangeAuthor(subject: "operator", node: node.id.name, request: request)
        let hasAuthor = requests.isMultiple(of: 2) && node.format >= .v24
        var commands = [hasAuthor ? plain.attributed(to: author, in: node.map, at: node.format) : plain]
        if plain == .tokens, node.format >= .v24 {
            commands.append(.record(ClusterAuditEntry(author: author, kind: "backup", id: "backup", action: "read")))
        }
        for command in commands {
            node.ask(command) { [self] result in
                world.note("the operator asks \(command): \(result)")
                guard case .success(.done) = result else { return }
                switch command {
                case .attributed(.raise, _): break  // The floor may have been that high already.
                case .attributed, .record: audited.insert(request)
                default: break
                }
            }
        }
    }

    /// Of several purge requests only the newest is carried out, however long it takes.
    private func purge(_ node: ClusterNode) {
        if dice.chance(200) { purge += 1 }
        let number = purge
        node.world.log.purge(PurgeOrder(number: number, commits: [])) { [world] isDone in
            if isDone { world.note("\(node.id) holds nothing from before order \(number)") }
        }
    }

    private func command(for map: ShardMap) -> ClusterCommand? {
        switch dice.pick(0...9) {
        case 0: return .operations
        case 1: return .operation(UInt64(dice.pick(1...8)))
        case 2: return .tokens
        case 3: return .admit(token())
        case 4: return .revoke(token: "spare \(dice.pick(1...Int64(max(1, tokens))))")
        case 5: return .raise(floor: FormatVersion.newest.floor)
        case 6...7:
            return some(map.groups).flatMap { group in some(map.replicas(of: group)).map { .prefer(group, $0) } }
        default:
            return some(map.members.filter { $0.isDraining && map.groups(on: $0.node).isEmpty }).map {
                .remove($0.node)
            }
        }
    }

    /// Makes a token that is never used. Joining machines have their own.
    private func token() -> JoinToken {
        tokens += 1
        let digest = (0..<JoinToken.digestSize).map { _ in UInt8(dice.pick(0...255)) }
        return JoinToken(
            id: "spare \(tokens)", digest: digest, node: nil, expires: world.now + .seconds(dice.pick(1...3_600)))
    }

    private func some<Element>(_ items: [Element]) -> Element? {
        items.isEmpty ? nil : items[Int(dice.pick(0...Int64(items.count - 1)))]
    }
}
