import Primitives
import Routing
import Testing

@Suite struct LargeCentreTests {
    private func ids(_ count: Int) -> [AgentID] {
        (0..<count).map { AgentID(String(repeating: "a", count: 59) + "\(10_000 + $0)") }
    }

    private func group(_ id: String, _ agents: [AgentID]) -> CentreChange.What {
        .group(id, GroupDocument(name: id, agents: agents))
    }

    @Test func `a short page of changes omits none, even before a large document`() {
        var centre = CentreState(key: CentreState.key)
        for (index, count) in [6_000, 11_000, 1].enumerated() {
            centre.apply(CentreChange(version: UInt64(index + 1), what: group("g\(index)", ids(count))), at: .zero)
        }
        var soft = CentreState.freshSoft()
        var context = DecisionContext(now: .zero, random: SeededRandom(seed: 1), shardCount: 64)
        let pages = [0, 2].map { (since: UInt64) -> [UInt64] in
            let reply = centre.decide(.changes(since: since), soft: &soft, in: &context).reply
            if case .changes(let changes, _, _) = reply { return changes.map(\.version) }
            return []
        }
        #expect(pages == [[1, 2], [3]])
    }

    @Test func `joining and leaving groups gives the same state as writing the groups whole`() throws {
        let (agents, names) = (ids(6), ["g", "h"])
        var random = SeededRandom(seed: 7)
        var centre = CentreState(key: CentreState.key)
        for name in names { centre.apply(CentreChange(version: 1, what: group(name, [])), at: .zero) }
        for step in 0..<300 {
            let agent = try #require(agents.randomElement(using: &random))
            let joined = names.filter { _ in Bool.random(using: &random) }
            let version = UInt64(2 + step / 4)
            // Decoding builds the indexes anew.
            var writer = ByteWriter()
            centre.encodeState(into: &writer)
            var reader = ByteReader(writer.bytes)
            var expected = try CentreState(key: CentreState.key, decodingState: &reader)
            #expect(expected == centre)
            if step % 7 == 0 {
                centre.apply(CentreChange(version: version, what: .agent(agent, nil)), at: .zero)
                continue
            }
            expected.apply(CentreChange(version: version, what: .agent(agent, AgentSettings())), at: .zero)
            for name in names where joined.contains(name) != centre.groups(of: agent).contains(name) {
                let others = centre.groups[name]?.document.agents.filter { $0 != agent } ?? []
                let whole = group(name, joined.contains(name) ? others + [agent] : others)
                expected.apply(CentreChange(version: version, what: whole), at: .zero)
            }
            centre.apply(
                CentreChange(version: version, what: .agentInGroups(agent, AgentSettings(), joined)), at: .zero)
            #expect(centre == expected)
        }
    }

    @Test(arguments: [(100, false), (11_100, true)])
    func `an agent cannot join a group that makes its queue too large`(members: Int, isRefused: Bool) {
        var settings = QueueSettings()
        settings.routing.method = .bullseye([Ring(wait: .seconds(1), addGroups: ["g"])])
        var centre = CentreState(key: CentreState.key)
        for what in [group("g", ids(members)), .queue(QueueID("q"), settings)] {
            centre.apply(CentreChange(version: 1, what: what), at: .zero)
        }
        #expect(centre.violations(of: .agentInGroups(AgentID("new"), AgentSettings(), ["g"])).isEmpty != isRefused)
    }
}
