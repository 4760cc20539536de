import AppCore
import FlowEngine
import Hummingbird
import JSONDocuments
import TextFiles
import YAMLDocuments

/// Checks an unsaved flow, and converts it between JSON and YAML.
struct CheckRoute: Sendable {
    private static let input = Schema.object([
        .optional("id", .identifier, "The flow's id, to find calls that lead back to it."),
        .optional("document", .anything, "This, or yaml."), .optional("yaml", .text(0...yamlLimit)),
        .optional("runTests", .flag, standard: true), FlowReview.strictTypes,
    ])
    private static let output = Schema.object([
        .optional("document", .anything, "Absent if the YAML cannot be read."),
        .required("yaml", .text(0...10_000_000)),
        .required("findings", .list(FlowFinding.schema)), .required("tests", .list(FlowTest.Result.schema)),
        .required("variables", .list(.text(0...1_000_000)), "The variables and their known fields."),
    ])
    private static let yamlLimit = 2 * FlowLimits.documentBytes
    private static let types = JSONSchema(Flow.schema)

    let review: FlowReview

    var route: Route {
        Route(
            .post, "/flow-checks", "Check and test a flow without saving it", access: .permission(.readFlows),
            input: .json(.named("FlowCheckInput", Self.input)), output: .json(.named("FlowCheck", Self.output)),
            handler: check)
    }

    private func check(_ call: Call, _ user: Principal) async throws -> Response {
        let body = try await call.body(Self.input)
        guard (body["document"] == nil) != (body["yaml"] == nil) else {
            throw Problem.invalid("", "must have either document or yaml")
        }
        let given = try body["document"].map(FlowReview.admit)
        let yaml = body["yaml"]?.text ?? YAMLWriter.text(of: given ?? .null) + "\n"
        let node: YAMLNode?
        do {
            node = given == nil ? try Self.parse(yaml) : try? Self.parse(yaml)
        } catch {
            let cause = Self.cause(of: error, in: yaml)
            var finding = FlowFinding(.yaml, "", cause.reason)
            finding.yamlLine = cause.line
            return response(FlowReview.Report(findings: [finding]), document: nil, yaml: yaml)
        }
        let document = given ?? node?.json(as: Self.types) ?? .null
        let program = try await review.program(of: document, id: body["id"]?.text ?? "", for: user)
        var report = try await review.report(
            on: program, for: user, runsTests: body["runTests"]?.flag ?? true,
            hasStrictTypes: body["strictTypes"] != false)
        for (index, finding) in report.findings.enumerated() {
            report.findings[index].yamlLine = node?.line(at: finding.pointer)
        }
        return response(report, document: program.flow.document, yaml: yaml)
    }

    /// Also accepts an export of `tandemctl` with one flow.
    private static func parse(_ yaml: String) throws(TextFileError) -> YAMLNode {
        var node = try YAMLParser.document(in: Array(yaml.utf8), byteLimit: yamlLimit)
        if let flows = node?["flows"]?.list, flows.count == 1 { node = flows[0] }
        guard let node, node.fields != nil else { throw TextFileError(line: 1, "a flow needs the keys name and steps") }
        return node
    }

    /// Names the common mistakes of pasted text, for which the parser reports only a symptom.
    private static func cause(of error: TextFileError, in yaml: String) -> TextFileError {
        let lines = yaml.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }
        if let index = lines.firstIndex(where: { $0.hasPrefix("```") || $0.hasPrefix("~~~") }) {
            return TextFileError(line: index + 1, "remove the Markdown code fence around the YAML")
        }
        // Tabs on other lines can be part of a text.
        guard let line = error.line, lines.indices.contains(line - 1),
            lines[line - 1].prefix(while: \.isWhitespace).contains("\t")
        else { return error }
        return TextFileError(line: line, "the line is indented with a tab; YAML needs spaces")
    }

    private func response(_ report: FlowReview.Report, document: JSONValue?, yaml: String) -> Response {
        let body: JSONValue = [
            "yaml": .text(yaml), "findings": .list(report.findings.map(\.json)),
            "tests": .list(report.tests.map(\.json)),
            "variables": .list(report.variables.map(JSONValue.text)),
        ]
        return Response(200, body.setting("document", to: document).encoded)
    }
}
