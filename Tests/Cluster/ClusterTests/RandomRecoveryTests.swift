import Cluster
import Primitives
import Testing

/// Streams amid far more recoveries than the simulator has, while commits hang and frames come late, twice or never.
@Suite struct RandomRecoveryTests {
    @Test(arguments: [false, true])
    func `a shard has exactly what was sent to it since the sender last heard of its recovery`(clocksStepBack: Bool) {
        var compared = 0
        for seed in UInt64(1)...80 {
            var run = RecoveryRun(seed: seed, clocksStepBack: clocksStepBack)
            for step in UInt64(1)...80 { run.take(step) }
            run.calmDown()
            for source in run.nodes {
                for target in run.nodes {
                    let (owed, taken) = run.account(from: source, to: target)
                    #expect(taken == owed, "seed \(seed), from \(source) to \(target)")
                    compared += owed.count
                }
            }
        }
        #expect(compared > 300)
    }
}

/// Three nodes with a counter each, which send each other the numbers of the steps.
private struct RecoveryRun {
    private struct Sent {
        let number: UInt64
        let target: NodeID
        /// What the sender knew just before.
        let view: Answer
        let answer: Answer
    }

    private let cluster = TestCluster(nodes: 3, shardCount: 4)
    private let clocksStepBack: Bool
    private var random: SeededRandom
    /// By each node since it last lost its disk.
    private var sent: [NodeID: [Sent]] = [:]
    private var late: [TestCluster.Post] = []

    init(seed: UInt64, clocksStepBack: Bool) {
        random = SeededRandom(seed: seed)
        self.clocksStepBack = clocksStepBack
    }

    var nodes: [NodeID] { cluster.map.nodes }

    mutating func take(_ step: UInt64) {
        let (node, other) = (nodes[Int(random.pick(0...2))], nodes[Int(random.pick(0...2))])
        switch random.pick(0...15) {
        case 0...4: send(step, from: node, to: other)
        case 5...9: deliverSome()
        case 10: cluster.log(node).isImmediate.toggle()
        case 11, 12: cluster.log(node).commit(Int(random.pick(1...6)), on: shard(on: node))
        case 13: cluster.world.advance(.milliseconds(random.pick(0...2_500)))
        case 14:
            cluster.crash(node)
            cluster.start(node)
        default:
            sent[node] = nil
            let hundreds = clocksStepBack ? UInt64(random.pick(1...9)) : 1
            cluster.recover(node, incarnation: hundreds * 100 + step)
        }
        cluster.world.drain()
        late += cluster.takePosts().filter { [.stream, .streamMark].contains($0.frame.type) }
    }

    private func shard(on node: NodeID) -> ShardID { cluster.map.shard(of: cluster.counter(on: node)) }

    private mutating func send(_ number: UInt64, from node: NodeID, to target: NodeID) {
        let source = cluster.counter(on: node)
        // Only a counter that exists is told of recoveries.
        cluster.call(.add(0), source)
        let view = cluster.call(.view, source, timeout: .seconds(600))
        let command = CounterCommand.passOn(to: cluster.counter(on: target).key, [number])
        let answer = cluster.call(command, source, timeout: .seconds(600))
        sent[node, default: []].append(Sent(number: number, target: target, view: view, answer: answer))
    }

    private mutating func deliverSome() {
        let posts = late
        late = []
        for post in posts {
            if random.chance(400) { cluster.deliver(post) }
            if random.chance(600) { late.append(post) }
        }
    }

    func calmDown() {
        for node in nodes {
            cluster.log(node).isImmediate = true
            cluster.log(node).commitAll()
        }
        for post in late { cluster.deliver(post) }
        for node in nodes {
            cluster.cutOff(node)
            cluster.heal(node)
        }
        cluster.settleAfterLosses()
    }

    /// What the target must have of the messages that the source's present log has sent, and what it has of them.
    func account(from source: NodeID, to target: NodeID) -> (owed: [UInt64], taken: [UInt64]) {
        let number = UInt64(shard(on: target).number)
        let recoveries = cluster.committed(cluster.counter(on: source))?.recovered.count { $0 == number }
        let all = sent[source, default: []].filter { $0.target == target }
        let owed = all.filter { one in
            guard one.answer.reply == .done, case .view(_, let recovered, _) = one.view.reply else { return false }
            return recovered.count { $0 == number } == recoveries
        }
        let taken = cluster.committed(cluster.counter(on: target))?.taken ?? []
        return (owed.map(\.number), taken.filter(all.map(\.number).contains))
    }
}
