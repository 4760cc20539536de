import Cluster
import Primitives
import Testing

@Suite struct LinkWatchTests {
    private let map = ShardMap(shardCount: 4, nodes: ["a", "b", "c"].map { NodeID($0) }, replicationFactor: 3)

    /// One look a second; a letter is a living peer without a link, a dot is none. Gives who is missed after each.
    private func missed(_ looks: String) -> String {
        var watch = LinkWatch(map)
        return looks.enumerated().map { second, peer in
            let before = watch.missing
            let unlinked: Set = peer == "." ? [] : [NodeID(String(peer))]
            let hasChanged = watch.look(unlinked: unlinked, at: Instant.zero + .seconds(Int64(second)))
            #expect(hasChanged == (watch.missing != before))
            return watch.missing?.name ?? "."
        }.joined()
    }

    @Test func `a link is missed after ten seconds, and for ten more when it is back`() {
        #expect(missed("aaaaaaaaaaa...........") == "..........aaaaaaaaaa..")
    }

    @Test func `nobody is missed who keeps no group`() {
        #expect(missed("xxxxxxxxxxxxxxx") == "...............")
    }

    @Test func `short losses do not add up, of one link or of several`() {
        #expect(missed("aaaaaaaa.aaaaaaaabbbbbbbb") == ".........................")
    }

    @Test func `a link that goes again on probation is missed all along`() {
        #expect(missed("aaaaaaaaaaa........a..........") == "..........aaaaaaaaaaaaaaaaaaa.")
    }

    @Test func `the peer that is named is one whose link is still away`() {
        let (one, other) = (NodeID("a"), NodeID("b"))
        var watch = LinkWatch(map)
        for second: Int64 in [0, 10] { _ = watch.look(unlinked: [one, other], at: Instant.zero + .seconds(second)) }
        #expect(watch.missing == one)
        _ = watch.look(unlinked: [other], at: Instant.zero + .seconds(11))
        #expect(watch.missing == other)
    }
}
