import Primitives
import Routing
import Testing

@Suite struct RuleDataTests {
    @Test func `storing a chunk again voids the reviews that found it unused`() {
        var chunk = Bench<RuleDataState>("decisionTable/t/1-1/0")
        chunk.give(.store(.chunk([1])))
        let stale = RuleDataCommand.unused(stored: chunk.now)
        chunk.give(stale)
        chunk.give(.store(.chunk([2])))
        let current = RuleDataCommand.unused(stored: chunk.now)
        for reply in [stale, stale, current] { chunk.give(reply) }
        #expect(chunk.give(.read).reply == .data(.chunk([1])))
        chunk.give(current)
        #expect(chunk.state.isGone)
    }
}
