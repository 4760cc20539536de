import Primitives
import Routing
import Testing

/// The events and audit entries of configuration and customers.
@Suite struct ChangeEventTests {
    private static let author = ChangeAuthor(subject: "ada", node: "n1")

    private static func put(_ what: CentreChange.What) -> CentreCommand { .attributedPut(what, expected: nil, author) }

    @Test func `deleting an agent reports the lists that it leaves, with only the member that differs`() throws {
        var centre = Bench<CentreState>(CentreState.key)
        let (queue, leaver, other) = (QueueID("q"), AgentID("a"), AgentID("b"))
        var settings = QueueSettings()
        settings.division = "north"
        centre.give(Self.put(.queue(queue, settings)))
        for agent in [leaver, other] { centre.give(Self.put(.agent(agent, AgentSettings()))) }
        centre.give(Self.put(.members(queue, [Membership(leaver), Membership(other)])))
        centre.give(Self.put(.group("g", GroupDocument(name: "G", agents: [leaver, other]))))

        let decision = centre.give(Self.put(.agent(leaver, nil)))
        let events = decision.notices.map { ["kind", "id", "action"].compactMap($0.text).joined(separator: " ") }
        #expect(events == ["agent a deleted", "members q updated", "group g updated"])
        #expect(decision.notices.map(\.division) == ["", "north", ""])
        #expect(decision.notices.allSatisfy { $0["version"] == .number(Double(centre.state.version)) })
        let members = try ConfigurationAuditEntry(decoding: decision.archived[1].content)
        #expect(members.author == Self.author)
        #expect(members.before == .members(queue, [Membership(leaver)]) && members.after == .members(queue, []))
    }

    @Test func `a change too large to archive whole is still made and audited`() throws {
        var centre = CentreState(key: CentreState.key)
        let queue = QueueID("q")
        let members = (0..<5_000).map { Membership(AgentID(String(repeating: "a", count: 60) + "\($0)")) }
        let documents: [CentreChange.What] =
            members.map { .agent($0.agent, AgentSettings()) } + [
                .queue(queue, QueueSettings()), .members(queue, members),
            ]
        for what in documents { centre.apply(CentreChange(version: 1, what: what), at: .zero) }
        var moved = members
        for index in moved.indices { moved[index].ring = 2 }
        var soft = CentreState.freshSoft()
        var context = DecisionContext(now: .zero, random: SeededRandom(seed: 1), shardCount: 1)
        let decision = centre.decide(Self.put(.members(queue, moved)), soft: &soft, in: &context)
        let entry = try ConfigurationAuditEntry(decoding: try #require(decision.archived.first).content)
        #expect(decision.events.count == 1 && entry.isTruncated && entry.author == Self.author)
    }

    @Test func `a customer publishes each change once, without its values`() {
        var customer = Bench<CustomerState>("c")
        let (primary, renamed) = (CustomerID("p"), CustomerProfile(name: "Ada Novak"))
        let commands: [CustomerCommand] = [
            .create(CustomerProfile(name: "Ada"), []), .create(renamed, []), .change(revision: 1, renamed, []),
            .change(revision: 2, renamed, []), .join(primary), .join(primary), .join(CustomerID("refused")),
            .leave(primary), .leave(primary), .erase, .erase,
        ]
        let notices = commands.flatMap { customer.give($0).notices }
        #expect(notices.map(\.name) == ["created", "updated", "merged", "unmerged", "erased"].map { "customer.\($0)" })
        #expect(notices.flatMap(\.fields).map(\.value) == [.list(["name"]), .text("p"), .text("p")])
    }
}
