import Cluster
import Testing

@Suite struct QuietLogTests {
    @Test func `only a long log that has stopped growing gets an early snapshot`() {
        var log = QuietLog()
        let results = [250, 250, 251, 600, 600, 0, 0].map { log.check(bytes: $0, threshold: 4_000) }
        #expect(results == [false, false, false, false, true, false, false])
        #expect(log.isQuiet)
        _ = log.check(bytes: 1, threshold: 4_000)
        #expect(!log.isQuiet)
    }
}
