import DecisionDocuments
import DecisionTables
import Foundation
import JSONDocuments
import Testing

private let folder = ProcessInfo.processInfo.environment["DMN_CASES"] ?? ""

/// The cases of the DMN Technology Compatibility Kit, written as cells and run through the whole engine.
@Suite(.enabled(if: !folder.isEmpty, "DMN_CASES does not name a folder with the DMN conformance cases"))
struct ConformanceTests {
    private static let operators = ["eq": "=", "ne": "!=", "lt": "<", "le": "<=", "gt": ">", "ge": ">="]
    private static let policies = ["rule_order": "all", "output_order": "outputOrder"]

    @Test func `single conditions`() throws {
        let cases = try readCases(at: URL(filePath: folder).appending(path: "tck_comparisons.json"))
        for item in cases {
            let (input, condition) = (item["value"] ?? .null, item["cond"] ?? .null)
            // A column has one type, so a list that mixes types is compared as text.
            let isMixed = condition[each: "in"].contains { type($0) != type(input) }
            var table = DecisionTable()
            (table.inputs, table.outputs) = ([.init(attribute: "x")], [.init(attribute: "x")])
            table.rows = [.init(when: [cell(condition)], then: ["-"])]
            let schema = RuleSchema(attributes: [attribute("x", isMixed ? nil : input)])
            let decision = try CompiledTable(table, schema: schema).evaluate([
                "x": isMixed ? .text(input.written) : value(input)
            ])
            check(decision.isMatched, item["expected"]?.flag, item.written)
        }
        check(cases.count, 191, "conditions")
    }

    @Test func `whole tables`() throws {
        var count = 0
        for item in try readCases(at: URL(filePath: folder).appending(path: "tck_tables.json")) {
            let table = try compile(item["table"] ?? .null, inputs: item[each: "cases"][0]["inputs"]?.members ?? [])
            for test in item[each: "cases"] {
                let inputs = Inputs(
                    uniqueKeysWithValues: (test["inputs"]?.members ?? []).map { ($0.name, value($0.value)) })
                let results: [JSONValue] = test["expected"].map { $0.list ?? [$0] } ?? []
                let expected = results.map { result in table.outputs.map { value(result[$0.name] ?? result) } }
                check(try table.evaluate(inputs).results, expected, "\(item["id"]?.text ?? ""): \(test.written)")
                count += 1
            }
        }
        check(count, 61, "cases")
    }

    private func compile(_ source: JSONValue, inputs: [JSONValue.Member]) throws -> CompiledTable {
        let policy = source["hit_policy"]?.text ?? ""
        var table = DecisionTable()
        table.hitPolicy = try #require(
            HitPolicy(rawValue: Self.policies[policy] ?? policy.replacing("collect_", with: "")))
        table.inputs = source[each: "inputs"].map { .init(attribute: $0.text ?? "") }
        table.rows = source[each: "rows"].map {
            .init(when: $0[each: "when"].map(cell), then: $0[each: "then"].map(literal))
        }
        var attributes = inputs.map { attribute($0.name, $0.value) }
        for (index, name) in source[each: "outputs"].compactMap(\.text).enumerated() {
            let priorities = source["output_priority"]?.list?[index].list ?? []
            let fallback = source["default"].map { value($0.list?[index] ?? $0) }
            table.outputs.append(.init(attribute: name, defaultValue: fallback, priorities: priorities.map(value)))
            attributes.append(attribute(name, source[each: "rows"][0][each: "then"][index]))
        }
        return try CompiledTable(table, schema: RuleSchema(attributes: attributes))
    }

    private func attribute(_ name: String, _ example: JSONValue?) -> RuleAttribute {
        RuleAttribute(name: name, type: example.map(type) ?? .string)
    }

    private func type(_ json: JSONValue) -> AttributeType {
        if let tag = json.members?.first?.name { return AttributeType(rawValue: tag) ?? .dateTime }
        return json.flag != nil ? .boolean : json.number != nil ? .number : .string
    }

    private func value(_ json: JSONValue) -> RuleValue { RuleValue(json: json.members?.first?.value ?? json) }

    private func literal(_ json: JSONValue?) -> String {
        guard let json, let tagged = json.members?.first else { return json?.written ?? "null" }
        return json["input"]?.text ?? "\(type(json).feelName)(\(tagged.value.written))"
    }

    private func cell(_ condition: JSONValue) -> String {
        if let items = condition["in"]?.list { return items.map(literal).joined(separator: ", ") }
        if let items = condition["or"]?.list { return items.map(cell).joined(separator: ", ") }
        if let range = condition["range"] {
            let (open, close) = (range["lo_in"]?.flag == true ? "[" : "(", range["hi_in"]?.flag == true ? "]" : ")")
            return "\(open)\(literal(range["lo"]))..\(literal(range["hi"]))\(close)"
        }
        guard let test = condition.members?.first, test.name != "any" else { return "-" }
        return "\(Self.operators[test.name] ?? test.name) \(literal(test.value))"
    }
}
