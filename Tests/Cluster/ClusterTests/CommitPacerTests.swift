import Cluster
import Primitives
import Testing

@Suite struct CommitPacerTests {
    private let start = Instant(microseconds: 8_000_000_000)

    private func busyPacer(interval: TimeSpan = .milliseconds(8)) -> CommitPacer {
        var pacer = CommitPacer(interval: interval)
        for _ in 0..<100 { pacer.sent(count: 1, overlaps: true, at: start) }
        return pacer
    }

    @Test(arguments: [(false, Int64(100)), (true, 5_000)])
    func `proposals that do not overlap, or are few, never wait`(overlaps: Bool, gapMicroseconds: Int64) {
        var pacer = CommitPacer(interval: .milliseconds(8))
        for step in Int64(0)..<1_000 {
            let now = start + .microseconds(step * gapMicroseconds)
            #expect(pacer.added(count: 1, at: now) == .sendNow)
            pacer.sent(count: 1, overlaps: overlaps, at: now)
        }
    }

    @Test func `a busy node holds a batch until the next multiple of the interval, or until it is full`() {
        var pacer = busyPacer()
        let now = start + .milliseconds(3)
        #expect(pacer.added(count: 1, at: now) == .sendAfter(.milliseconds(5)))
        for count in 2..<CommitPacer.fullBatch { #expect(pacer.added(count: count, at: now) == .none) }
        #expect(pacer.added(count: CommitPacer.fullBatch, at: now) == .sendNow)
        #expect(pacer.added(count: CommitPacer.fullBatch + 1, at: now) == .none)
    }

    @Test func `pacing ends sixteen intervals after the load`() {
        var pacer = busyPacer()
        #expect(pacer.added(count: 1, at: start + .milliseconds(127)) == .sendAfter(.milliseconds(1)))
        #expect(pacer.added(count: 1, at: start + .milliseconds(128)) == .sendNow)
    }

    @Test func `an interval of zero turns pacing off`() {
        var pacer = busyPacer(interval: .zero)
        #expect(pacer.added(count: 1, at: start) == .sendNow)
    }

    @Test func `held records are committed once and in order on every replica`() throws {
        let cluster = try LogCluster(commitInterval: .milliseconds(8))
        let shard = ShardID(0)
        var heldRounds = 0
        for round in UInt8(0)..<50 {
            for number in 0..<UInt8(3) { cluster.append([round, number], to: shard) }
            cluster.run(.zero)
            if cluster["n1"].committed[shard]?.last != [round, 2] { heldRounds += 1 }
            cluster.run(.milliseconds(2))
        }
        cluster.run(.seconds(1))
        #expect((1..<50).contains(heldRounds))
        let expected = (UInt8(0)..<50).flatMap { round in (UInt8(0)..<3).map { [round, $0] } }
        for node in ["n1", "n2", "n3"] { #expect(cluster[node].committed[shard] == expected) }
    }
}
