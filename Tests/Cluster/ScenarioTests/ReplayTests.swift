import Scenarios
import Testing

/// The entities that a node links, on the files that were computed by hand.
@Suite struct ReplayTests {
    @Test(arguments: ScenarioFiles.all) func `the engine comes to what was computed by hand`(
        file: ScenarioFiles.File
    ) throws {
        let (scenario, expect) = try Scenario.read(file.bytes)
        let differences = Replay.play(scenario).differences(from: try #require(expect))
        #expect(differences.isEmpty, "\(differences.joined(separator: "\n"))")
    }

    @Test(arguments: ScenarioFiles.all) func `three nodes come to the same as one`(file: ScenarioFiles.File) throws {
        let (scenario, _) = try Scenario.read(file.bytes)
        // Who of several agents is told of first within an instant is the nodes' affair.
        func inOrder(_ result: ScenarioResult) -> ScenarioResult {
            var copy = result
            copy.agentStatus.sort { ($0.at, $0.agent) < ($1.at, $1.agent) }
            return copy
        }
        #expect(inOrder(Replay.play(scenario, nodes: 3)) == inOrder(Replay.play(scenario)))
    }
}
