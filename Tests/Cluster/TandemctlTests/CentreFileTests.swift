import Testing
import OperatorCommands

@Suite struct CentreFileTests {
    @Test(arguments: ["[]", "a", "a: [", "skills: [{id: a, id: b}]", "skills: [a]", "members: [{queue: q}]"])
    func `a document of another form is refused`(text: String) {
        #expect(throws: (any Error).self) { try CentreFile(yaml: text).checked() }
    }

    @Test func `tokens follow the people and divisions of a centre`() throws {
        let file = try CentreFile(
            yaml:
                "agents: [{id: a, division: north}, {id: b, division: south}, {id: c}]\nqueues: [{id: q, division: east}]"
        )
        let all = ["east", "north", "south"]
        let plan = TokenPlan(file).entries.map { "\($0.name) \($0.subject) \($0.roles) \($0.divisions)" }
        #expect(
            plan == [
                "admin admin [\"admin\"] \(all)", "supervisor supervisor [\"supervisor\"] \(all)",
                "integration integration [\"integration\"] \(all)", "reporting reporting [\"reporting\"] \(all)",
                "compliance compliance [\"compliance\"] \(all)",
                "rulesAuthor rulesAuthor [\"rulesAuthor\"] \(all)", "channel channel [\"channel\"] \(all)",
                "supervisor:east supervisor:east [\"supervisor\"] [\"east\"]",
                "supervisor:north supervisor:north [\"supervisor\"] [\"north\"]",
                "supervisor:south supervisor:south [\"supervisor\"] [\"south\"]",
                "agent:a a [\"agent\"] [\"north\"]", "agent:b b [\"agent\"] [\"south\"]", "agent:c c [\"agent\"] []",
            ])
    }
}
