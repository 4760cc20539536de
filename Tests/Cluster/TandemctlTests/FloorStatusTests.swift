import JSONDocuments
import OperatorCommands
import Testing

@Suite struct FloorStatusTests {
    private func hint(floor: Double, newest: [Double]) throws -> String? {
        let nodes = newest.enumerated().map { index, newest in
            JSONValue.object(["id": .text("n\(index + 1)"), "oldest": .number(1), "newest": .number(newest)])
        }
        return try FloorStatus(.object(["floor": .number(floor), "nodes": .list(nodes)])).hint
    }

    @Test func `the hint names the next step of an upgrade`() throws {
        #expect(try hint(floor: 1, newest: [1, 1, 1]) == nil)
        #expect(try hint(floor: 1, newest: [1, 2, 1])?.hasPrefix("Upgrade n1, n3 before") == true)
        #expect(try hint(floor: 1, newest: [2, 2, 2])?.hasSuffix("tandemctl version-floor raise 2") == true)
        #expect(try hint(floor: 2, newest: [2, 2, 2]) == nil)
    }

    @Test(arguments: [-1, 0.5, 1e30]) func `a number that is no floor is an error`(floor: Double) {
        #expect(throws: CommandFailure.self) { try hint(floor: floor, newest: [1]) }
    }
}
