import JSONDocuments
import Testing
import OperatorCommands

/// What is said of an operation, of a node that is being emptied, and of the registry.
@Suite struct OperationTextTests {
    private func operation(_ fields: [String: Double], state: String = "running") -> JSONValue {
        var all: [String: JSONValue] = ["id": .text("op-3"), "kind": .text("drain"), "state": .text(state)]
        for (name, number) in fields { all[name] = .number(number) }
        return .object(all)
    }

    @Test func `a line shows how far it is, how fast, and how long it will take`() {
        let half = operation(["moves": 8, "done": 4, "running": 2, "waiting": 2])
        #expect(OperationText.line(half) == "[############............] 4 of 8 moves")
        #expect(
            OperationText.line(half, elapsed: 8)
                == "[############............] 4 of 8 moves, 0.5 a second, about 8 s to go")
        // What was cancelled or overtaken will not be waited for.
        let over = operation(["moves": 8, "done": 4, "cancelled": 3, "overtaken": 1])
        #expect(OperationText.line(over, elapsed: 8) == "[########################] 8 of 8 moves")
        #expect(OperationText.line(operation([:])) == "[########################] 0 of 0 moves")
    }

    @Test func `its end says what was not done, and what to do then`() {
        let done = operation(["moves": 8, "done": 8], state: "done")
        #expect(OperationText.end(done) == "op-3 (drain) is done: 8 of 8 moves done.")
        let idle = operation(["moves": 0], state: "done")
        #expect(OperationText.end(idle) == "op-3 (drain) is done: nothing had to move.")
        let overtaken = OperationText.end(operation(["moves": 8, "done": 6, "overtaken": 2], state: "done"))
        #expect(overtaken.contains("2 overtaken") && overtaken.contains("run the command again"))
        let cancelled = OperationText.end(operation(["moves": 8, "done": 1, "cancelled": 7], state: "cancelled"))
        #expect(cancelled == "op-3 (drain) is cancelled: 1 of 8 moves done, 7 cancelled.")
    }

    @Test func `a step shows its stages in seconds since it began`() {
        let step = JSONValue.object([
            "shard": .number(7), "from": .list([.text("n1"), .text("n2")]),
            "to": .list([.text("n3"), .text("n2")]),
            "state": .text("done"), "startedAt": .text("2026-11-22T10:00:00.000Z"),
            "learningAt": .text("2026-11-22T10:00:00.250Z"), "endedAt": .text("2026-11-22T10:01:01.500Z"),
        ])
        #expect(
            StepText.row(step)
                == ["7", "n1 n2", "n3 n2", "done", "2026-11-22T10:00:00.000Z", "+0.25 s", "–", "+61.50 s"])
        #expect(StepText.row(.object([:])).suffix(3) == ["–", "–", "–"])
    }

    @Test func `a plan lists its moves, or says that there are none`() throws {
        let plan = try JSONValue(json: Array(#"{"steps":[{"shard":7,"from":["n1","n2"],"to":["n3","n2"]}]}"#.utf8))
        let expected = ["SHARD  FROM   TO", "7      n1 n2  n3 n2", "1 move; nothing was changed. Go on."]
        #expect(PlanText.lines(plan, idle: "None.", advice: "Go on.") == expected)
        #expect(PlanText.lines(.object(["steps": .list([])]), idle: "None.") == ["None."])
    }

    @Test func `who leads the registry is said, also when nobody is known to`() {
        #expect(RegistryText.line(.object(["registryLeader": .text("n2")])) == "The registry is led by n2.")
        #expect(RegistryText.line(.object([:])).contains("Nobody is known"))
        #expect(RegistryText.line(.object(["registryLeader": .null])).contains("Nobody is known"))
        #expect(!RegistryText.line(.object(["registryLeader": .text("n\u{1B}[2J")])).contains("\u{1B}"))
    }

    @Test func `advice for a node that is being emptied, and for one that is empty`() {
        func node(_ replicas: Double) -> JSONValue {
            .object([
                "id": .text("n4"), "state": .text("alive"), "linked": .flag(true), "draining": .flag(true),
                "replicas": .number(replicas),
            ])
        }
        #expect(NodeAdvice.lines([node(12)]).first?.contains("operations list") == true)
        #expect(NodeAdvice.lines([node(0)]).first?.contains("node remove n4") == true)
    }
}
