import DecisionDocuments
import DecisionTables
import Foundation
import JSONDocuments
import Testing

/// Runs the examples in the folder `Cases`.
@Suite struct ExampleTests {
    private func cases(_ name: String) throws -> [JSONValue] {
        try readCases(at: URL.currentDirectory().appending(path: "Tests/Cluster/DecisionTests/Cases/\(name).json"))
    }

    /// Runs a case, whose `problems` list a part of `pointer: detail` for each expected problem.
    private func run(_ item: JSONValue, _ body: () throws -> Void) throws {
        var found: [String] = []
        do { try body() } catch let error as RuleError { found = error.problems.map { "\($0.pointer): \($0.detail)" } }
        let expected = item[each: "problems"].compactMap(\.text)
        if found.count == expected.count, zip(found, expected).allSatisfy({ $0.contains($1) }) { return }
        check(found, expected, String(item.written.prefix(100)))
    }

    /// Compares the members that a case states.
    private func compare(_ actual: JSONValue, _ expected: JSONValue?, in item: JSONValue) {
        for member in expected?.members ?? [] {
            check((actual[member.name] ?? .null).written, member.value.written, String(item.written.prefix(100)))
        }
    }

    @Test func cells() throws {
        for item in try cases("cells") {
            let schema = RuleSchema(json: ["attributes": [item.setting("name", to: "x")]])
            var table = DecisionTable(json: ["inputs": [item.setting("attribute", to: "x")]])
            table.outputs = [.init(attribute: "x")]
            table.rows = [.init(when: [item["when"]?.text ?? "-"], then: [item["then"]?.text ?? "-"])]
            try run(item) {
                let compiled = try CompiledTable(table, schema: schema)
                let inputs = item[each: "yes"] + item[each: "no"]
                let matching = try inputs.filter { try compiled.evaluate(["x": RuleValue(json: $0)]).isMatched }
                check(matching, item[each: "yes"], item.written)
                check(compiled.results[0][0].json, item["value"] ?? .null, item.written)
            }
        }
    }

    @Test func tables() throws {
        for item in try cases("tables") {
            try run(item) {
                let table = try CompiledTable(DecisionTable(json: item), schema: RuleSchema(json: item))
                for call in item[each: "calls"] {
                    try run(call) {
                        let json = try table.evaluate(RuleValue.map(json: call["inputs"]), trace: true).json
                        check(Schema.object(Decision.fields).problems(of: json), [], call.written)
                        compare(json, call["result"], in: call)
                    }
                }
                let analysis = TableAnalysis(table)
                check(TableAnalysis.schema.problems(of: analysis.json), [], "analysis")
                let facts: JSONValue = [
                    "references": .list(table.references.map { .text("\($0.pointer) \($0.id)") }),
                    "tests": .list(table.runTestCases().map { .text($0.failure ?? "passed") }),
                    "findings": .list(analysis.findings.map { .text("\($0.severity): \($0.detail)") }),
                    "complete": .flag(analysis.isComplete), "csv": .text(TableCSV.write(table.table)),
                ]
                compare(facts, item["facts"], in: item)
            }
        }
    }

    @Test func files() throws {
        for item in try cases("files") {
            let bytes = Array(item[each: "lines"].compactMap(\.text).joined(separator: "\r\n").utf8)
            try run(item) {
                if item["format"]?.text == "csv" {
                    let table = try TableCSV.read(
                        bytes, into: DecisionTable(json: item), schema: RuleSchema(json: item))
                    return compare(table.json, item["result"], in: item)
                }
                let file = try TableDMN.read(bytes, decision: item["decision"]?.text)
                compare(
                    file.table.json.setting("attributes", to: file.schema.json["attributes"]), item["result"], in: item)
            }
        }
    }
}
