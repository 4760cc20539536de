import Cluster
import Primitives
import Synchronization
import Testing

/// How nodes agree on a format version.
@Suite struct FormatTests {
    private let n1 = NodeID("n1")
    private let n2 = NodeID("n2")

    @Test func `a hello carries its range outside the payload that format 23 reads`() throws {
        let old = Hello(cluster: "c", node: n1, linkClass: .calls, incarnation: 2, methodTable: 3, shardCount: 4)
        var new = old
        new.formats = FormatRange(oldest: 2, newest: 7)
        #expect(new.frame(.hello).payload == old.encoded && new.frame(.hello).format == .v23)
        #expect(try Hello(new.frame(.hello)) == new)
        #expect(try Hello(Frame(.hello, payload: old.encoded)).formats == FormatRange(oldest: 1, newest: 1))
        #expect(FormatRange.ours.overlaps(old.formats) && FormatRange.ours.overlaps(new.formats))
        #expect(!new.formats.overlaps(old.formats) && !old.formats.overlaps(new.formats))
    }

    @Test(arguments: FormatVersion.allCases) func `a frame names its format`(format: FormatVersion) throws {
        var frame = Frame(.call, payload: [1])
        frame.format = format
        var (writer, decoder) = (ByteWriter(), FrameDecoder())
        frame.encode(into: &writer)
        decoder.append(writer.bytes)
        #expect(UInt32(writer.bytes[5]) == 9 + format.floor)
        #expect(try decoder.next() == frame)
    }

    @Test func `the initial map of format 23 does not depend on this build's range`() {
        let map = ShardMap(shardCount: 4, nodes: [n1, n2], format: .v23)
        #expect(map.floor == 1 && map.members.allSatisfy { $0.profile.formats == FormatRange(oldest: 1, newest: 1) })
    }

    @Test(arguments: [true, false]) func `a node handles a newer frame only after storing its format`(canStore: Bool) {
        let stored = Mutex<[NodeID]>([])
        let cluster = TestCluster(nodes: 2, format: .v23) { settings in
            settings.storeFormat = { [node = settings.node] _ in
                guard canStore || node == n1 else { return false }
                stored.withLock { $0.append(node) }
                return true
            }
        }
        cluster.settleAfterLosses()
        #expect(stored.withLock { $0 } == [], "the format never rises by itself")
        cluster.node(n1).adopt(floor: 2)
        #expect(cluster.node(n1).hello(.calls).formats.oldest == 2)
        let counter = cluster.counter(on: n2)
        cluster.call(.add(1), counter, from: n1)
        cluster.settle()
        #expect(stored.withLock { $0 } == (canStore ? [n1, n2] : [n1]))
        #expect(cluster.node(n2).format == (canStore ? .v24 : .v23))
        #expect((cluster.committed(counter) != nil) == canStore)
    }

    @Test(arguments: [(1, .v23), (2, .v24), (9, .v24)] as [(UInt32, FormatVersion)])
    func `a cluster is founded at the newest format of all founders`(newest: UInt32, expected: FormatVersion) {
        var founding = FoundingFormat(preferred: .v24, otherFounders: [n1, n2])
        founding.connected(n1, supporting: FormatRange(oldest: 1, newest: newest))
        #expect(founding.choose(at: .zero) == nil)
        var incomplete = founding
        #expect(incomplete.choose(at: Instant.zero + FoundingFormat.gracePeriod) == expected)
        founding.connected(n2, supporting: .ours)
        #expect(founding.choose(at: .zero) == expected)
    }
}
