import Cluster
import Primitives
import Testing

@Suite struct SnapshotPaceTests {
    private func postpones(after seconds: Int64, excess: Int = 0, limit: Int = 1 << 20) -> Bool {
        var pace = SnapshotPace()
        let start = Instant.zero + .seconds(100)
        pace.noteSnapshot(at: start)
        return pace.postpones(excess: excess, limit: limit, at: start + .seconds(seconds))
    }

    @Test func `a snapshot waits for ten seconds after the last one`() {
        #expect(postpones(after: 0) && postpones(after: 9))
        #expect(!postpones(after: 10))
    }

    @Test func `the log grows by at most 16 MiB meanwhile`() {
        #expect(postpones(after: 1, excess: (16 << 20) - 1))
        #expect(!postpones(after: 1, excess: 16 << 20))
    }

    @Test func `the first snapshot, a lowered threshold and a clock that was set back cause no wait`() {
        #expect(!SnapshotPace().postpones(excess: 0, limit: 1 << 20, at: .zero))
        #expect(!postpones(after: 1, limit: 1_023 << 10))
        #expect(!postpones(after: -1))
    }
}
