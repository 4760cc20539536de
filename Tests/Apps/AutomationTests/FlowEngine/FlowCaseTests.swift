import FlowEngine
import JSONDocuments
import Testing

struct FlowCaseTests {
    @Test(arguments: try FlowCase.files()) func findingsAndRunsAreAsDescribed(file: String) async throws {
        for example in try FlowCase.read(file) {
            let program = example.program(example.document)
            let findings = FlowCase.check(program).map { "\($0.code) \($0.pointer) \($0.problem.detail)" }
            var failures: [String] = []
            for test in program.flow.tests {
                let result = try await test.run(program, now: FlowCase.now) { $0.assumedResult }
                failures += result.failures.map { "\(result.name): \($0.detail)" }
            }
            for (key, found) in [("findings", findings), ("failures", failures)] {
                let expected = example.expected(key)
                let isMatch = found.count == expected.count && zip(found, expected).allSatisfy { $0.hasPrefix($1) }
                #expect(isMatch, "\(program.flow.name) has these \(key):\n\(found.joined(separator: "\n"))")
            }
        }
    }

    @Test func everyStepHasCasesAndAValidExample() throws {
        let files = try FlowCase.files()
        for item in StepCatalogue.json["items"]?.list ?? [] {
            let flow = Flow([
                "name": "Example", "kind": item["kinds"]?.list?.first ?? .null, "steps": [item["example"] ?? .null],
            ])
            let file = "\(item["type"]?.text ?? "").yaml"
            #expect(files.contains(file) && flow.obstacles.isEmpty, "\(file): \(flow.obstacles)")
        }
    }
}
