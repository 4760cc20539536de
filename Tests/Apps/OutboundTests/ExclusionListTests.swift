import Pacing
import Testing

@Suite struct ExclusionListTests {
    @Test(arguments: [(4, ["c", "b", "a"], 0), (2, ["c", "b"], 0), (1, ["c"], 1)])
    func `agents on queue come first, and are counted if they do not fit`(limit: Int, agents: [String], omitted: Int) {
        let list = ExclusionList([("a", .offQueue), ("b", .busy), ("c", .free)], limit: limit)
        #expect(list.agents == agents && list.omitted == omitted)
    }
}
