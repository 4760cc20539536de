import FlowEngine
import Foundation
import JSONDocuments
import YAMLDocuments

/// A document of a file in `Cases`: a flow with its tests, and these further keys.
///
/// - `called`: the flows that it calls, by id.
/// - `findings`: the start of each expected finding, as `code pointer detail`.
/// - `failures`: the expected failures of its tests.
struct FlowCase {
    static let folder = URL.currentDirectory().appending(path: "Tests/Apps/AutomationTests/FlowEngine/Cases")
    static let now = Date(timeIntervalSince1970: 1_800_000_000)
    private static let types = JSONSchema(Flow.schema)

    let node: YAMLNode

    static func files() throws -> [String] { try FileManager.default.contentsOfDirectory(atPath: folder.path).sorted() }

    static func read(_ file: String) throws -> [FlowCase] {
        var budget = YAMLParser.Budget(bytes: 1 << 20)
        let bytes = Array(try Data(contentsOf: folder.appendingPathComponent(file)))
        return try YAMLParser.documents(in: bytes, within: &budget).map(FlowCase.init)
    }

    /// Every document exists, unless its id is `missing`. Tables and actions all have the same contract.
    static func check(_ program: FlowProgram) -> [FlowFinding] {
        var targets: [FlowReference: FlowTarget] = [:]
        for reference in program.flow.references where reference.id != "missing" {
            var target = FlowTarget(division: reference.id == "foreign" ? "other" : nil)
            target.isPublished = reference.id != "draft"
            target.members = ["ann": ["english": 3], "bob": ["german": 1]]
            if reference.kind == .actions || reference.kind == .tables {
                target.inputs = [.init("key", type: "string", isRequired: true), .init("count", type: "integer")]
                target.outputs = [
                    .init("level"), .init("queue"), .init("card", isSensitive: true), .init("points", type: "integer"),
                ]
            }
            targets[reference] = program.called(reference).map { FlowTarget($0.flow) } ?? target
        }
        return FlowChecker(program, targets: targets).findings
    }

    var document: JSONValue {
        ["called", "findings", "failures"].reduce(node.json(as: Self.types)) { $0.setting($1, to: nil) }
    }

    func expected(_ key: String) -> [String] { node[key]?.list?.compactMap(\.text) ?? [] }

    func program(_ document: JSONValue) -> FlowProgram {
        var program = FlowProgram(Flow(document), as: FlowVersion(id: "main", version: 1))
        for field in node["called"]?.fields ?? [] {
            program.link(FlowReference(.flows, field.key), to: Flow(field.value.json(as: Self.types)), version: 1)
        }
        return program
    }
}
