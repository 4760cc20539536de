import Primitives
import Routing
import Testing

/// What the centre refuses although each document is well-formed: together they would bring a queue to a halt.
@Suite struct CentreTests {
    private func put(_ centre: inout Bench<CentreState>, _ what: CentreChange.What) -> CentreReply {
        centre.give(.put(what, expected: nil)).reply
    }

    private func refusal(_ reply: CentreReply) -> [CentreReply.Reference] {
        guard case .refused(let references) = reply else { return [] }
        return references
    }

    private func flowing(to queue: QueueID) -> QueueSettings {
        var settings = QueueSettings()
        settings.overflow = Overflow(action: .queue(queue))
        return settings
    }

    @Test func `overflow leads nowhere twice`() {
        var centre = Bench<CentreState>(CentreState.key)
        let (a, b, c) = (QueueID("a"), QueueID("b"), QueueID("c"))
        #expect(refusal(put(&centre, .queue(a, flowing(to: a)))).map(\.pointer) == ["/overflow/queue"])
        for queue in [a, b, c] { #expect(refusal(put(&centre, .queue(queue, QueueSettings()))).isEmpty) }
        #expect(refusal(put(&centre, .queue(a, flowing(to: b)))).isEmpty)
        #expect(refusal(put(&centre, .queue(b, flowing(to: c)))).isEmpty)
        let back = refusal(put(&centre, .queue(c, flowing(to: a))))
        #expect(back == [.init("/overflow/queue", "leads back here: a, then b, then c")])
    }

    @Test func `an agent's version advances only with changes that affect the agent`() {
        var centre = CentreState(key: CentreState.key)
        let changes: [(CentreChange.What, expected: UInt64?)] = [
            (.queue(sales, QueueSettings()), nil),
            (.agent(ann, AgentSettings()), 2),
            (.agent(AgentID("other"), AgentSettings()), 2),
            (.members(sales, [Membership(ann)]), 4),
            (.utilization(UtilizationRules()), 5),
            (.members(sales, []), 6),
            (.agent(ann, nil), nil),
        ]
        for (version, (what, expected)) in zip(UInt64(1)..., changes) {
            centre.apply(CentreChange(version: version, what: what), at: .zero)
            #expect(centre.effectiveVersion(of: ann) == expected, "change \(version)")
            #expect(centre.effective(ann)?.version == expected, "change \(version)")
        }
    }

    @Test func `a queue opens to so many groups as its form holds`() {
        var centre = Bench<CentreState>(CentreState.key)
        let names = (0..<101).map { "g\($0)" }
        for name in names { _ = put(&centre, .group(name, GroupDocument(name: name, agents: []))) }
        func settings(_ groups: [String]) -> QueueSettings {
            var settings = QueueSettings()
            settings.routing.method = .bullseye([
                Ring(wait: .seconds(1), addGroups: Array(groups.prefix(60))),
                Ring(wait: .seconds(1), addGroups: Array(groups.dropFirst(60))),
            ])
            return settings
        }
        #expect(refusal(put(&centre, .queue(sales, settings(names)))).map(\.pointer) == ["/routing"])
        #expect(refusal(put(&centre, .queue(sales, settings(names.dropLast())))).isEmpty)
        let told = centre.state.effective(sales)
        #expect((try? QueueSettings(decoding: told?.encoded ?? [])) == told)
    }

    @Test func `a queue that no step of its log could hold is refused`() {
        let agents = (0..<9_000).map { AgentID("agent-with-a-rather-long-name-of-its-own-\($0)") }
        var settings = QueueSettings()
        settings.routing.method = .bullseye([Ring(wait: .seconds(1), addGroups: ["g"])])
        var centre = CentreState(key: CentreState.key)
        let documents = agents.map { CentreChange.What.agent($0, AgentSettings()) }
        for what in documents + [.group("g", GroupDocument(name: "G", agents: agents)), .queue(sales, settings)] {
            centre.apply(CentreChange(version: 1, what: what), at: .zero)
        }
        var soft = CentreState.freshSoft()
        var context = DecisionContext(now: .zero, random: SeededRandom(seed: 1), shardCount: 64)
        let command = CentreCommand.put(.members(sales, agents.map { Membership($0) }), expected: nil)
        let members = refusal(centre.decide(command, soft: &soft, in: &context).reply)
        #expect(members.first?.detail.contains("larger than 704 KiB") == true, "\(members)")
        let crowd = CentreCommand.put(.members(sales, (0...20_000).map { Membership(AgentID("\($0)")) }), expected: nil)
        #expect(
            refusal(centre.decide(crowd, soft: &soft, in: &context).reply).first?.detail
                == "a queue has at most 20000 members")
    }

    @Test func `followers and snapshots have the codes, and the groups that an agent named`() throws {
        var centre = Bench<CentreState>(CentreState.key)
        _ = put(&centre, .wrapUpCode("sold", WrapUpCode(name: "Sold")))
        _ = put(&centre, .group("g", GroupDocument(name: "G", agents: [])))
        _ = put(&centre, .agentInGroups(ann, AgentSettings(), ["g"]))
        var follower = CentreState(key: CentreState.key)
        if case .changes(let changes, _, _) = centre.give(.changes(since: 0)).reply {
            for change in changes { follower.apply(change, at: .zero) }
        }
        #expect(follower.groups(of: ann) == ["g"] && follower.wrapUpCodes["sold"]?.document.name == "Sold")
        var writer = ByteWriter()
        centre.state.encodeState(into: &writer)
        var reader = ByteReader(writer.bytes)
        let read = try CentreState(key: CentreState.key, decodingState: &reader)
        #expect(read == centre.state)
    }

    @Test func `the indexes match the documents after every change, and after decoding`() throws {
        var (centre, random) = (CentreState(key: CentreState.key), SeededRandom(seed: 5))
        let names = ["a", "b", "c"]
        for version in UInt64(1)...400 {
            let (name, some) = (names[Int(random.pick(0...2))], names.filter { _ in random.chance(500) })
            var (queue, agent) = (QueueSettings(), AgentSettings(name: name))
            queue.routing.method = .bullseye([Ring(wait: .seconds(1), addGroups: some)])
            agent.subject = some.count < 2 ? nil : "subject-\(name)"
            let changes: [CentreChange.What] = [
                .queue(QueueID(name), queue), .queue(QueueID(name), nil), .agent(AgentID(name), agent),
                .agent(AgentID(name), nil), .agentInGroups(AgentID(name), agent, some), .group(name, nil),
                .group(name, GroupDocument(name: name, agents: some.map { AgentID($0) })),
                .members(QueueID(name), some.map { Membership(AgentID($0)) }),
            ]
            centre.apply(CentreChange(version: version, what: changes[Int(random.pick(0...7))]), at: .zero)
            for id in names.map({ AgentID($0) }) {
                let queues = centre.members.filter { $0.value.document.contains { $0.agent == id } }
                let groups = centre.groups.filter { $0.value.document.agents.contains(id) }
                #expect(centre.queues(of: id) == queues.keys.sorted())
                #expect(centre.groups(of: id) == groups.keys.sorted())
                let accepted = centre.agents[id].map { [$0.document.subject ?? id.key] } ?? []
                let found = [id.key, "subject-\(id.key)"].filter { centre.agent(withSubject: $0) == id }
                #expect(found == accepted)
            }
            var writer = ByteWriter()
            centre.encodeState(into: &writer)
            var reader = ByteReader(writer.bytes)
            let decoded = try CentreState(key: CentreState.key, decodingState: &reader)
            #expect(decoded == centre)
            let since = version - min(version, 3)
            let touched = Set(centre.agents.keys.filter { centre.effectiveVersion(of: $0) ?? 0 > since })
            #expect(centre.agents(touchedAfter: since) == touched)
            #expect(decoded.agents(touchedAfter: since) == touched)
        }
    }
}
